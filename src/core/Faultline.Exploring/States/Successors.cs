using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>A step that a state allows, with one of its outcomes.</summary>
/// <param name="Place">The host.</param>
/// <param name="Step">What happens to it.</param>
/// <param name="Outcome">What that leads to.</param>
/// <param name="Time">The number of the time afterwards.</param>
internal readonly record struct Successor(int Place, HostStep Step, HostOutcome Outcome, int Time);

/// <summary>Finds all steps that a state allows.</summary>
internal sealed class Successors(
    SmallCase small, HostSteps steps, IOutcomes outcomes, Pasts pasts, Times times, PersistentSteps persistent)
{
    /// <summary>Whether timers could have fired that were no longer allowed to.</summary>
    public bool HasCutTimers { get; private set; }

    /// <summary>Fills a list with the steps, always in the same order.</summary>
    public void Of(in SystemState state, List<Successor> found)
    {
        found.Clear();
        foreach (var packet in persistent.Choose(state))
        {
            var (place, step) = (steps.PacketOf(packet).To, new HostStep(StepKind.Message, packet));
            foreach (var outcome in outcomes.Of(state.Hosts[place], step, state.Time))
                found.Add(new Successor(place, step, outcome, state.Time));
        }

        if (found.Count > 0) return;
        var due = steps.IsTimed ? FirstDue(state) : long.MaxValue;
        for (var place = 0; place < state.Hosts.Length; place++)
        {
            var host = steps[state.Hosts[place]].Host;
            if (host.Disk.IsBusy) Add(state, found, place, new HostStep(StepKind.Disk, 0));
            for (var timer = 0; timer < host.Timers.Count; timer++)
            {
                if (host.Timers[timer].Due > due) continue;
                if (state.Timers > 0) Add(state, found, place, new HostStep(StepKind.Timer, timer), due);
                else HasCutTimers = true;
            }

            if (state.Crashes == 0 || !CanCrash(place)) continue;
            Add(state, found, place, new HostStep(StepKind.Crash, 0));
            if (host.Disk.HasUnsyncedWrites) Add(state, found, place, new HostStep(StepKind.Crash, 0, KeepsWrites: true));
        }

        foreach (var operation in pasts[state.Past].Next)
            Add(state, found, small.PlaceAsked(operation), new HostStep(StepKind.Request, operation));
        for (var i = 0; i < state.Packets.Length; i++)
        {
            if (i > 0 && state.Packets[i] == state.Packets[i - 1]) continue;
            var packet = state.Packets[i] & ~Absorption.Mark;
            var place = steps.PacketOf(packet).To;
            if (packet == state.Packets[i]) Add(state, found, place, new HostStep(StepKind.Message, packet));
            if (state.Duplicates > 0) Add(state, found, place, new HostStep(StepKind.Duplicate, packet));
        }
    }

    /// <summary>Adds a step, and the same with a crash in its course.</summary>
    private void Add(in SystemState state, List<Successor> found, int place, in HostStep step, long due = long.MaxValue)
    {
        var host = state.Hosts[place];
        var time = due == long.MaxValue ? state.Time : times.NumberOf(Math.Max(times[state.Time], due));
        foreach (var outcome in outcomes.Of(host, step, time))
        {
            // A message that changes nothing can as well arrive later or never: whatever follows its arrival follows without it.
            if (small.IsReduced && step.IsArrival && outcome.IsIdle(host)) continue;
            found.Add(new Successor(place, step, outcome, time));

            // Most random numbers decide when a timer fires. Where each state contains that, one draw has to do.
            if (small.HasProgress) break;
        }

        if (state.Crashes == 0 || step.Crashes || small.HasInnerDelays || !CanCrash(place)) return;
        var requests = outcomes.Of(host, step, time) is [var first, ..] ? first.DiskRequests : 0;
        for (var request = 1; request <= requests; request++)
        {
            foreach (var keepsWrites in (ReadOnlySpan<bool>)[false, true])
                foreach (var outcome in outcomes.Of(host, step with { CrashAt = request, KeepsWrites = keepsWrites }, time))
                    found.Add(new Successor(place, step with { CrashAt = request, KeepsWrites = keepsWrites }, outcome, time));
        }
    }

    private bool CanCrash(int place) => !small.IsTwin(place) && !small.Hosts[place].IsClient;

    /// <summary>When the next timer is due.</summary>
    private long FirstDue(in SystemState state)
    {
        var first = long.MaxValue;
        foreach (var host in state.Hosts) first = Math.Min(first, steps[host].FirstDue);
        return first;
    }
}
