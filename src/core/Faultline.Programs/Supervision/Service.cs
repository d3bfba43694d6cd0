using System.Text;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>One start of one program of a host, with all the processes that descend from it.</summary>
/// <param name="options">The program.</param>
internal sealed class Service(ProgramOptions options)
{
    private readonly byte[] _readyText = Encoding.UTF8.GetBytes(options.ReadyText ?? "");
    private long? _readyAt;

    public ProgramOptions Options { get; } = options;

    /// <summary>
    /// Gets or sets its first process; null until that has started, and while it waits to start again.
    /// </summary>
    public ProgramProcess? Process { get; set; }

    /// <summary>Gets the time of this start.</summary>
    public TimeSpan Started { get; init; }

    /// <summary>Gets what is called when it is ready for the first time.</summary>
    public Action? BecameReady { get; init; }

    /// <summary>Gets or sets whether it has been ready, since it started or was last asked.</summary>
    public bool WasReady
    {
        get;
        set
        {
            field = value;
            if (!value || _readyAt is not null) return;
            _readyAt = Process?.Machine.Now ?? 0;
            BecameReady?.Invoke();
        }
    }

    /// <summary>
    /// Gets whether it has served for a while. A job that says that it is ready and then ends has not.
    /// </summary>
    public bool HasServed => Process?.Machine.Now - _readyAt > Machine.Second / 10;

    /// <summary>Gets the end of its first process; null while that runs.</summary>
    public ProgramExit? Exit => Process is { HasEnded: true } ended
        ? new ProgramExit(ended.Host.Host.Id, ended.ExitCode, TimeSpan.FromTicks(ended.EndedAt / Machine.Tick))
        {
            Started = Started,
        }
        : null;

    /// <summary>
    /// Gets whether others can use it. One that has ended well, without ever serving, has done its work.
    /// </summary>
    public bool IsReady
    {
        get
        {
            if (Process is not { } process) return false;
            var isAlive = !process.HasEnded || Processes.Any();
            if (!isAlive) return process.ExitCode == 0;
            WasReady |= Options.IsReadyAtSetup && process.HasCompletedSetup;
            var isTold = Options.ReadyCommand is not null || _readyText.Length > 0 || Options.IsReadyAtSetup;
            if (isTold || WasReady) return WasReady;
            return WasReady = process.Machine.Network.IsListening(process.Host, Options.ReadyPort);
        }
    }

    /// <summary>Gets its processes that have not ended, in the order of their creation.</summary>
    public IEnumerable<ProgramProcess> Processes => Process is { } first
        ? first.Host.Processes.Where(one => one.Root == first)
        : [];

    /// <summary>Takes what it has written.</summary>
    public void Hear(ReadOnlySpan<byte> content) =>
        WasReady |= _readyText.Length > 0 && content.IndexOf(_readyText) >= 0;
}
