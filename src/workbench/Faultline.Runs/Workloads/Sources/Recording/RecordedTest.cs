using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Probing;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Programs.Tls;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Workloads.Sources.Recording;

/// <summary>The HTTP requests of a team's own test, as the baseline has recorded them.</summary>
/// <param name="Requests">The requests.</param>
/// <param name="Node">The node that gets the first.</param>
/// <param name="Expected">The status of each step, and the content that both passes have got.</param>
internal sealed partial record RecordedTest(
    RequestList Requests, NodeId Node, IReadOnlyDictionary<string, (int Status, string[] Content)> Expected)
{
    /// <summary>A command with less counted work, such as a few lines of shell, is as cheap as its replay.</summary>
    private const long CheapCommand = 1_500;

    /// <summary>Gets whether a replay can take the place of the command, and would save time.</summary>
    public bool ReplacesCommand { get; private init; }

    /// <summary>Reads the passes of the first command that has sent requests; null if none has.</summary>
    public static RecordedTest? Of(BoundCluster cluster, IReadOnlyList<CommandPass> all)
    {
        var call = all.SelectMany(static pass => pass.Calls).FirstOrDefault(IsToNode)
            ?? all.SelectMany(static pass => pass.Calls).FirstOrDefault(made => ObstacleOf(cluster, made) is not null);
        if (call is null) return null;
        var passes = all.Where(pass => pass.Client == call.Point.Caller).ToList();
        var recorder = new Recorder("test");
        var requests = recorder.Read(RequestsOf(passes[^1]), passes.Count > 1 ? RequestsOf(passes[0]) : null);
        var unread = all.GroupBy(static pass => pass.Client).SelectMany(static same => same.Last().Calls)
            .Select(made => ObstacleOf(cluster, made)).OfType<string>().Distinct();
        requests = requests with { Skipped = [.. unread, .. requests.Skipped] };
        var expected = recorder.Replies.ToDictionary(static step => step.Key, step => ExpectedOf(step.Value));
        var isWhole = passes[^1].Calls.All(IsToNode)
            && requests is { Skipped: [], Steps.Count: <= GivenRequests.MaxSteps };
        return new RecordedTest(requests, call.Point.Callee, expected)
        {
            ReplacesCommand = isWhole && passes.Count == 2 && all.Count == 2 && passes[^1].Work > CheapCommand,
        };

        bool IsToNode(MadeCall made) =>
            made.Http is not null && cluster.Programs.Hosts.Nodes.Contains(made.Point.Callee);

        IEnumerable<RecordedRequest> RequestsOf(CommandPass pass) => pass.Calls.Where(IsToNode)
            .Select(made => new RecordedRequest(OriginOf(cluster, made), made.Http!, made.Time));

        (int, string[]) ExpectedOf((Reply Own, Reply? Other) replies)
        {
            var other = ContentOf(replies.Other ?? new Reply(0, ""));
            var lasting = ContentOf(replies.Own)
                .Where(line => other.Contains(line) || recorder.WithVariables(line) != line);
            return (replies.Own.Status == HttpMessage.NotModified ? 200 : replies.Own.Status,
                [.. lasting.Select(recorder.WithVariables)]);
        }
    }

    /// <summary>Gets the values of JSON, or the lines of other text, apart from those with a time.</summary>
    public static SortedSet<string> ContentOf(Reply reply)
    {
        var lines = JsonText.Parse(reply.Body) is null
            ? Tag.Split(reply.Body).Select(Page.OneLine)
            : JsonText.Leaves(reply.Body).Select(static leaf => $"{leaf.Key}: {leaf.Value}");
        return new(reply.IsCut ? [] : lines.Where(static line => !ValueShapes.HasTime(line)), StringComparer.Ordinal);
    }

    private static string OriginOf(BoundCluster cluster, MadeCall call)
    {
        var scheme = call.Encryption == Encryption.Decrypted ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;
        return $"{scheme}://{Routes.AuthorityOf(cluster, call.Point.Callee, call.Port)}";
    }

    /// <summary>Says why a call that may be a request is not recorded; null for any other call.</summary>
    private static string? ObstacleOf(BoundCluster cluster, MadeCall call)
    {
        if (call.Http is not null || !cluster.Programs.Hosts.Nodes.Contains(call.Point.Callee)) return null;
        var service = cluster.NameOf(call.Point.Callee);
        if (call.Protocol == ProtocolNames.Http2) return $"those of gRPC to {service} are not recorded";
        if (call.Encryption != Encryption.Hidden) return null;
        return $"TLS hides those to {service}, so let their client write its keys to the file in {KeyLog.Variable}, "
            + "use HTTP, or give --requests a HAR file";
    }

    [GeneratedRegex("<[^<>]*>|\n")]
    private static partial Regex Tag { get; }
}
