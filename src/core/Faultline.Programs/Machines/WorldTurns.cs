using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>Lets programs run in steps of a world that other code drives.</summary>
/// <param name="machine">The programs.</param>
/// <param name="runner">Lets their threads run.</param>
/// <param name="onTracer">Does something on the thread that traces them.</param>
/// <param name="changed">Called when programs have run, or when something was done to them.</param>
internal sealed class WorldTurns(Machine machine, ThreadRunner runner, Action<Action> onTracer, Action changed)
{
    private const long Never = long.MaxValue;

    /// <summary>After so much virtual time the world goes on even if nothing is due: it may be at its end.</summary>
    private const long LongestStep = 10 * 1_000 * Machine.Microsecond;

    private readonly World _world = machine.World;
    private long _nextTurn = Never;

    /// <summary>Gets the time of the programs in the world's ticks. Within a step they are ahead of it.</summary>
    public long Present => Math.Max((machine.Now + Machine.Tick - 1) / Machine.Tick, _world.Events.Now);

    /// <summary>Does something to programs, after which they may go on.</summary>
    public void Do(Action action)
    {
        onTracer(action);
        changed();
        Arrange();
    }

    /// <summary>Turns what happens to programs at a time into a step of the world.</summary>
    public Action Step(Action action) => () => Do(action);

    /// <summary>Lets programs run as soon as the world's present step is over.</summary>
    public void Arrange() => Arrange(Present);

    /// <summary>Lets programs run at a time, if nothing lets them run before.</summary>
    private void Arrange(long time)
    {
        if (time >= _nextTurn || machine.Runnable.Count == 0) return;
        _nextTurn = time;
        _world.Events.At(time, new WorldAction("programs", () =>
        {
            if (_nextTurn != time) return;
            _nextTurn = Never;
            TakeTurns();
        }));
    }

    /// <summary>Lets programs run until something else is due.</summary>
    private void TakeTurns()
    {
        var hasMore = true;
        onTracer(() =>
        {
            var end = machine.Now + LongestStep;
            do hasMore = machine.TakeTurn(runner);
            while (hasMore && !machine.IsEventDue && machine.Now < end);
        });
        changed();
        _world.Mark(machine.Log.Hash);
        Arrange(hasMore ? Present : EndOfPause());
    }

    /// <summary>Gets when the first host goes on whose programs could run but for a pause.</summary>
    private long EndOfPause() => machine.Hosts.Where(static host => host.IsPaused)
        .Select(static host => host.Host.PausedUntil).DefaultIfEmpty(Never).Min();
}
