using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads;

/// <summary>One sending of a step.</summary>
/// <param name="Step">The name of the step.</param>
/// <param name="IsVaried">Whether its texts are other ones.</param>
/// <param name="IsOnReplica">Whether it goes to another replica of its service.</param>
/// <param name="IsForSibling">Whether it is for one of the <see cref="Siblings"/> of its object.</param>
internal sealed partial record Move(
    string Step, bool IsVaried = false, bool IsOnReplica = false, bool IsForSibling = false)
{
    /// <summary>Gets the step whose new object it names; null if it names the objects of the workload.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? NewObjectOf { get; init; }

    /// <summary>Gets whether the second account sends it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfOtherUser { get; init; }

    /// <summary>Gets a step with other texts, but for the same objects; null if it has no text of its own.</summary>
    public static Step? Vary(Step step, RequestList requests)
    {
        var earlier = string.Join('\n', requests.Before(step).SelectMany(static other => other.Texts));
        var varied = step.Map(
            text => SampleValues.Text.Replace(text, own => IsOwn(own.Value) ? $"fl9{own.Value[3..]}" : own.Value));
        varied = varied.Map(
            text => ClientIds.Ending.Replace(text, id => IsOwn(id.Value) ? ClientIds.Vary(id.Value, '9') : id.Value));
        if (!step.IsGenerated) varied = WithOtherWords(varied);
        return varied.Texts.SequenceEqual(step.Texts) ? null : varied;

        bool IsOwn(string text) => !earlier.Contains(text, StringComparison.Ordinal);
    }

    /// <summary>Changes the free texts and the idempotency key of a step that a person or a test has written.</summary>
    public static Step WithOtherWords(Step step) => step with
    {
        Body = TextField.Replace(
            step.Body, static match => SampleValues.IsFreeText(match.Groups["name"].Value) ? $"{match}x" : match.Value),
        Headers = [.. step.Headers.Select(
            static one => Nouns.WordsOf(one.Name).Contains("idempotency") ? (one.Name, $"{one.Value}2") : one)],
    };

    public Step StepIn(RequestList requests)
    {
        var step = requests[Step];
        if (NewObjectOf is not null) return NewObjects.Redirect(step, requests[NewObjectOf], requests) ?? step;
        if (IsOfOtherUser) return OtherUsers.Of(step, requests) ?? step;
        if (IsForSibling) return Siblings.Of(step, requests) ?? step;
        return IsVaried ? Vary(step, requests) ?? step : step;
    }

    /// <summary>Fills it in; null if it lacks a value.</summary>
    public NodeRequest? Prepare(RequestList requests, BoundCluster cluster, RequestClient client)
    {
        var request = client.Prepare(StepIn(requests));
        if (request is null || !IsOnReplica) return request;
        var replicas = cluster.ReplicasOf(request.Node);
        return request with { Node = replicas.FirstOrDefault(node => node != request.Node, request.Node) };
    }

    /// <summary>The start of a text in JSON or in a form.</summary>
    [GeneratedRegex("""("(?<name>\w+)"\s*:\s*"|(?<name>[a-z_]+)(%5D)?=)(?=[A-Za-z])""")]
    private static partial Regex TextField { get; }
}
