using System.Globalization;
using Faultline.Workbench.Bundles;
using Faultline.Workbench.Replays;

namespace Faultline.App.Screens;

/// <summary>
/// Prints whether a replay was the same run. The message goes to standard error, so that it is visible beside JSON output too.
/// </summary>
internal static class ReplayScreen
{
    /// <summary>A bundle is meant for another machine and build, so their hashes are compared in any case.</summary>
    public static void ShowBundle(ReplayResult result, OpenedRun bundle)
    {
        var (now, then) = (result.Run.Report, result.Recorded.Result);
        if (result.IsSame)
        {
            Terminal.Error($"the same run: {Figures.Count(now.Events)} events, trace hash {now.TraceHash}");
            return;
        }

        Terminal.Error($"NOT THE SAME RUN: the trace hash is {now.TraceHash}, and {then.TraceHash} was recorded, which was {then.Verdict}");
        var differences = bundle.Differences();
        foreach (var difference in differences) Terminal.Error($"  {difference}");
        if (differences.Count == 0)
            Terminal.Error("  all programs and libraries are the same: a secret, the CPU or the kernel may differ");
    }

    public static void Show(ReplayResult result)
    {
        var now = result.Run.Report;
        var recorded = result.Recorded;
        if (!result.IsOfThisBuild)
        {
            Terminal.Error(
                $"note: Faultline or the system has changed since build {recorded.Build} recorded this run; its "
                + "settings and faults were repeated, but traces of different builds cannot be compared");
            foreach (var difference in result.IsSame ? [] : result.Differences) Terminal.Error($"  {difference}");
            return;
        }

        if (now.IsReal)
        {
            Words.Note("the nodes ran in real time, so the two runs cannot be compared");
            return;
        }

        if (result.IsSame)
        {
            Terminal.Error($"the same run: {Figures.Count(now.Events)} events, trace hash {now.TraceHash}");
            if (!result.HasFingerprints && !now.Settings.HasPrograms)
                Words.Note("trace.bin is missing, so only the trace hash was compared");
            return;
        }

        Terminal.Error(
            $"NOT THE SAME RUN: the trace hash is {now.TraceHash}, and {recorded.Result.TraceHash} was recorded "
            + $"({Figures.Count(now.Events)} events now, {Figures.Count(recorded.Events)} then)");
        if (now.Settings.HasPrograms)
        {
            // Their trace.bin has no events.
            var differences = result.Differences;
            foreach (var difference in differences) Terminal.Error($"  {difference}");
            if (differences.Count > 0) return;
            Terminal.Error(result.Run.Warning is not null
                ? "the note below may be the reason; `run` with --twice names the first call that differs"
                : "a file or library that programs read, the kernel or the CPU may differ; if not, `run` with "
                    + "--twice names the first call that differs");
            return;
        }

        if (result.Run.Divergence is { } divergence)
        {
            Terminal.Error(
                string.Create(CultureInfo.InvariantCulture, $"the first event that differs is number {divergence.Event}")
                + $" at {Duration.Format(divergence.Time)}; here it is: {divergence.What}");
        }
        else if (result.HasFingerprints)
        {
            Terminal.Error(now.Events == recorded.Events
                ? "all events match trace.bin, but the recorded hash does not: run.json and trace.bin are from different runs"
                : $"the first event that differs is number {Math.Min(now.Events, recorded.Events)}: one of the two runs ends before it");
        }
        else
        {
            Terminal.Error("trace.bin is missing, so the first different event is unknown");
        }

        Terminal.Error("if nobody edited the file, this is a bug in determinism: please report it with both files");
    }
}
