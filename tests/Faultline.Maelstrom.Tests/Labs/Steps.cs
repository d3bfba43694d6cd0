using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Maelstrom.Labs;
using Faultline.Model.Nodes;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>Reads steps such as <c>5.1 n2 sends n1 promise 7</c>: ms, node, verb, peer, type and a field.</summary>
internal static class Steps
{
    public static List<NodeStep> Parse(string text)
    {
        var steps = new List<NodeStep>();
        foreach (var words in text.Split(';', StringSplitOptions.TrimEntries).Select(static step => step.Split(' ')))
        {
            var time = TimeSpan.FromMilliseconds(double.Parse(words[0], CultureInfo.InvariantCulture));
            var step = new NodeStep(time, Host(words[1]), KindOf(words[2]));
            if (words.Length > 3) step = WithMessage(step, words, steps);
            steps.Add(step);
        }

        return steps;
    }

    private static NodeStep WithMessage(NodeStep step, string[] words, List<NodeStep> earlier)
    {
        var body = new JsonObject { ["type"] = words[4], ["ballot"] = words.ElementAtOrDefault(5) };
        var (from, to) = step.Kind == StepKind.Sent ? (words[1], words[3]) : (words[3], words[1]);
        var message = Envelope.Create(from, to, body);
        var send = step.Kind == StepKind.Arrived ? earlier.FindLast(sent => sent.Message == message) : null;
        return step with { Peer = Host(words[3]), Message = message, Number = send?.Number ?? earlier.Count };
    }

    private static NodeId Host(string name) => NodeId.TryParse(name, out var id) ? id : throw new FormatException(name);

    private static StepKind KindOf(string verb) => verb switch
    {
        "sends" => StepKind.Sent,
        "gets" => StepKind.Arrived,
        "writes" => StepKind.Changed,
        "syncs" => StepKind.Synced,
        "dies" => StepKind.Down,
        _ => throw new FormatException(verb),
    };
}
