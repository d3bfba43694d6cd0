namespace Faultline.Programs.Supervision;

/// <summary>The clients of a cluster, and the commands that run on the first of them.</summary>
internal sealed class ClusterClients(Supervisor[] all)
{
    /// <summary>Gets the end of a command that has failed, or of a client that has failed when it was to end.</summary>
    public ProgramExit? FailedCommand { get; private set; }

    public IReadOnlyList<Supervisor> All => all;

    /// <summary>Gets whether there are some, and all have ended.</summary>
    public bool HaveEnded => all.Length > 0 && Array.TrueForAll(all, static client => client.Exit is not null);

    /// <summary>Gets whether one has failed by itself.</summary>
    public bool HasFailed => Array.Exists(all, static one => one.HasFailed);

    /// <summary>Gets the number of those that were asked to end, and have not.</summary>
    public int Ending { get; private set; }

    private IEnumerable<Supervisor> Up => all.Where(static client => client.Host.Host.IsUp);

    /// <summary>Gets those that have not ended.</summary>
    public NodeId[] Running() => [.. Up.Where(static one => one.Exit is null).Select(static one => one.Id)];

    /// <summary>Starts them with their programs. After a shared start these are not those of the first run.</summary>
    public void Start(IEnumerable<ProgramOptions> programs)
    {
        foreach (var (client, program) in all.Zip(programs)) client.Version = program;
        foreach (var client in Up) client.Start();
    }

    /// <summary>Asks all to end.</summary>
    public void Stop()
    {
        Ending = Up.Count();
        foreach (var client in Up) client.Stop(() => Ending--);
    }

    /// <summary>Notes a client that has answered that request with a failure.</summary>
    public void CheckEnds() => FailedCommand ??= all.Select(static client => client.Exit)
        .FirstOrDefault(static exit => exit is { ExitCode: not (0 or 128 + SIGTERM) });

    /// <summary>Runs a command on a client, by default the first.</summary>
    public void Run(ProgramOptions command, Action succeeded, NodeId? id = null) =>
        RunOn(Array.Find(all, one => one.Id == id) ?? all[0], command, succeeded);

    /// <summary>Runs a command of the test on any host.</summary>
    public void RunOn(Supervisor host, ProgramOptions command, Action succeeded) => host.Run(command, exitCode =>
    {
        if (exitCode == 0) succeeded();
        else FailedCommand = new(host.Id, exitCode, host.Host.Machine.World.Now) { IsOfNodeSetup = !host.Id.IsClient };
    });
}
