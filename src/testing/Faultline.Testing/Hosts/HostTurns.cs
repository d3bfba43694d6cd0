namespace Faultline.Testing.Hosts;

/// <summary>The turns of a simulation's hosts, and of the test itself, for the threads on which their code runs.</summary>
internal sealed class HostTurns(Simulation simulation)
{
    /// <summary>The owner of the running code; null for the test's own.</summary>
    public HostProcess? Turn
    {
        get => simulation.Turn;
        set => simulation.Turn = value;
    }

    /// <summary>Whether the code of an owner may ever run again.</summary>
    public static bool IsAlive(HostProcess? turn) => turn?.IsRunning ?? true;

    /// <summary>Gets the name of a code's owner.</summary>
    public static string NameOf(HostProcess? turn) => turn?.Host.Name ?? "the test";

    /// <summary>Calls an action after a while, by the clock of the host whose code runs.</summary>
    /// <returns>Cancels the call when it is disposed.</returns>
    public IDisposable SetAlarm(TimeSpan due, Action ring) =>
        simulation.Turn is { IsRunning: true } process ? new WaitAlarm(process, due, ring) : new TestAlarm(simulation, due, ring);

    /// <summary>The end of a wait of the test's own code.</summary>
    private sealed class TestAlarm : IDisposable
    {
        private bool _isOff;

        public TestAlarm(Simulation simulation, TimeSpan due, Action ring) => simulation.World.At(
            simulation.World.Now + due, "a wait of the test ends", () =>
            {
                simulation.Turn = null;
                if (!_isOff) ring();
            });

        public void Dispose() => _isOff = true;
    }
}
