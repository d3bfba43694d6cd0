using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Labs;

/// <summary>The usual log of a run, with the messages between nodes and without the clients' starts.</summary>
internal static class LabLog
{
    private const int LongestMessage = 500;

    public static IEnumerable<LogLine> Of(BrokenRule broken)
    {
        var clients = broken.Run.Setup.Cluster.Clients.Select(broken.Run.Setup.Naming.NameOf).ToHashSet();
        var usual = RunLog.Of(broken.Run).Where(line => line.Kind != LogKind.Life || !clients.Contains(line.Host));
        var messages = LabMessage.AllOf(broken).Where(static message => !message.To.IsClient).SelectMany(LinesOf);
        return messages.Concat(usual).OrderBy(static line => line.Time);
    }

    private static IEnumerable<LogLine> LinesOf(LabMessage message)
    {
        var text = LabWords.Message(message.Envelope, LongestMessage);
        var to = message.IsLost ? $"{message.To} (lost)" : $"{message.To}";
        yield return new LogLine(message.Sent, $"{message.From}", LogKind.Output, $"sends to {to}: {text}");
        foreach (var arrival in message.Arrivals)
            yield return new LogLine(arrival, $"{message.To}", LogKind.Output, $"gets from {message.From}: {text}");
    }
}
