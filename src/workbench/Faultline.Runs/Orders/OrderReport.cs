using System.Globalization;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Orders;

/// <summary>Compares how well the kinds of clock order the events of a run.</summary>
/// <param name="Hosts">The number of hosts.</param>
/// <param name="Events">The number of events.</param>
/// <param name="Pairs">The number of pairs of events in which one happened before the other.</param>
/// <param name="Concurrent">The number of pairs in which neither event knew of the other.</param>
/// <param name="Clocks">The clocks, each with the number of these pairs that it puts in the wrong order.</param>
/// <param name="First">The first pair that the wall clocks put in the wrong order, explained; null if there is none.</param>
public sealed record OrderReport(
    int Hosts, long Events, long Pairs, long Concurrent, IReadOnlyList<ClockOrder> Clocks, string? First)
{
    /// <summary>Repeats a run from its file and compares the clocks.</summary>
    /// <param name="path">Its <c>run.json</c>.</param>
    /// <param name="window">Which part of the run.</param>
    /// <param name="options">The options of the run.</param>
    /// <returns>The report.</returns>
    /// <exception cref="BadInputException">The file cannot be used, or that part of the run has too many events.</exception>
    public static OrderReport Create(string path, TraceWindow window, RunOptions options)
    {
        var setup = RunFile.Read(path).Setup();
        var order = new EventOrder(new HostClocks(setup.Plan), window);
        Runner.Watch(setup, options with { Observer = order });
        return From(order);
    }

    internal static OrderReport From(EventOrder order)
    {
        var lines = order.Lines;
        var events = lines.Sum(static line => (long)line.Steps.Count);
        var pairs = OrderCount.Pairs(lines);
        var concurrent = (events * (events - 1) / 2) - pairs;
        var lead = order.HybridLead > TimeSpan.FromMilliseconds(1)
            ? $"at most {Short(order.HybridLead)} ahead of the wall clock"
            : "never ahead of the wall clock";
        return new OrderReport(lines.Count, events, pairs, concurrent,
        [
            new("wall clock", OrderCount.Wrong(lines, static step => step.Wall.UtcTicks), "what logs and last-writer-wins go by"),
            new("Lamport clock", OrderCount.Wrong(lines, static step => step.Lamport.Time), "a number without a time"),
            new("hybrid logical clock", OrderCount.Wrong(lines, static step => step.Hybrid.Packed), lead),
            new("vector clock", WrongByVectors(lines), "also tells which pairs are concurrent"),
        ], order.First is { } first ? Explain(first) : null);
    }

    /// <summary>The sum of a vector clock grows with each event that it knows of: an order that agrees with the clocks.</summary>
    private static long WrongByVectors(IReadOnlyList<EventOrder.Line> lines) =>
        OrderCount.Wrong(lines, static step => step.Known.Sum(static known => (long)known));

    private static string Explain(WrongOrder wrong)
    {
        var (cause, effect) = (wrong.Cause, wrong.Effect);
        var by = Short(cause.Wall - effect.Wall);
        if (wrong.Message is not { } message)
            return $"the clock of {effect.Line.Host} went back by {by} between {Seconds(cause.Time)} and {Seconds(effect.Time)}";
        return $"{cause.Line.Host} sent {message} at {Seconds(cause.Time)}, and {effect.Line.Host} received it at {Seconds(effect.Time)}. "
            + $"By their clocks ({Show(cause.Wall)} and {Show(effect.Wall)}), it arrived {by} before it was sent";
    }

    /// <summary>Formats a time to the millisecond, or exactly if that is shorter.</summary>
    private static string Short(TimeSpan time) =>
        Duration.Format(time < TimeSpan.FromMilliseconds(10) ? time : TimeSpan.FromMilliseconds(Math.Round(time.TotalMilliseconds)));

    private static string Seconds(TimeSpan time) => time.TotalSeconds.ToString("0.000", CultureInfo.InvariantCulture) + " s";

    private static string Show(DateTimeOffset time) => time.ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);
}

/// <summary>The accuracy of one kind of clock.</summary>
/// <param name="Clock">The kind of clock.</param>
/// <param name="Wrong">The number of pairs that it orders wrongly.</param>
/// <param name="Note">A note for the user.</param>
public sealed record ClockOrder(string Clock, long Wrong, string Note);
