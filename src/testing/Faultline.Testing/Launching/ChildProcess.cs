using System.Diagnostics;
using System.Text;
using Faultline.Testing.Web;

namespace Faultline.Testing.Launching;

/// <summary>A <see cref="Child"/> from its parent's side.</summary>
internal sealed class ChildProcess : IDisposable
{
    /// <summary>The maximum number of output lines that are kept of a run: the last ones.</summary>
    private const int MaxLines = 1_000;

    /// <summary>The maximum number of these lines in the message about a crashed process.</summary>
    private const int MaxLastWords = 20;

    /// <summary>The number of processors that the code sees. It is the same on every machine.</summary>
    private const string Processors = "1";

    /// <summary>The variables that set the number of threads in the pool.</summary>
    private static readonly string[] Bounds =
    [
        "DOTNET_ThreadPool_ForceMinWorkerThreads", "DOTNET_ThreadPool_ForceMaxWorkerThreads",
        "COMPlus_ThreadPool_ForceMinWorkerThreads", "COMPlus_ThreadPool_ForceMaxWorkerThreads",
    ];

    /// <summary>The variables that let debuggers and other tools in.</summary>
    private static readonly string[] DebuggersWays = ["DOTNET_EnableDiagnostics_IPC", "DOTNET_EnableDiagnostics_Debugger"];

    /// <summary>Settings for a process that ends before thorough compiling pays off. Numbers are hexadecimal.</summary>
    private static readonly (string Name, string Value)[] QuickCompiler =
    [
        // Profiles of the code cost a fifth of the time.
        ("DOTNET_TieredPGO", "0"),

        // 200 calls: by default the 30th seed has all methods compiled again that each seed calls once.
        ("DOTNET_TC_CallCountThreshold", "c8"),

        // Less inlining and no escape analysis.
        ("DOTNET_JitExtDefaultPolicy", "0"),
        ("DOTNET_JitObjectStackAllocation", "0"),
    ];

    private readonly Process _process;
    private readonly Action<string>? _echo;
    private readonly Queue<string> _said = new();
    private readonly Task _errors;

    private ChildProcess(Process process, Action<string>? echo)
    {
        (_process, _echo) = (process, echo);
        _errors = ReadErrorsAsync();

        // Reading a result is slow the first time, and until the process has one there is nothing else to do.
        _ = Task.Run(static () => SeedResult.Parse(new SeedResult(0, 0, Error: null).ToLine(), out _));
    }

    /// <summary>Whether it can take another order: not after its end, and not while code still runs in it.</summary>
    public bool IsFit { get; private set; } = true;

    /// <summary>Starts one.</summary>
    /// <param name="program">The test's program.</param>
    /// <param name="echo">Called for each line that the tested code prints; null for none.</param>
    /// <exception cref="InvalidOperationException">It cannot be started.</exception>
    public static ChildProcess Start(TestProgram program, Action<string>? echo)
    {
        var start = new ProcessStartInfo(program.Dotnet, program.Arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        };
        start.Environment["DOTNET_PROCESSOR_COUNT"] = Processors;

        // These go before what the program's configuration says.
        foreach (var bound in Bounds) start.Environment.Remove(bound);

        // No other authority has signed anything that the code can reach.
        start.Environment[SimulatedCertificates.TrustVariable] = SimulatedCertificates.TrustFile;

        // Otherwise a process resumes sessions of earlier seeds, and a seed does something else alone.
        start.Environment["DOTNET_SYSTEM_NET_SECURITY_DISABLETLSRESUME"] = "1";

        // With one processor the runtime waits ten times as long before it compiles anything well, and simulations are over by then.
        start.Environment["DOTNET_TC_DelaySingleProcMultiplier"] = "1";
        if (program.TurnedOff is { } setting) start.Environment[setting] = "0";

        if (program.IsShortLived)
            foreach (var (name, value) in QuickCompiler) start.Environment.TryAdd(name, value);

        // Mapping all compiled code twice costs another tenth, and the simulator keeps writable code of its own anyway.
        if (OperatingSystem.IsLinux()) start.Environment.TryAdd("DOTNET_EnableWriteXorExecute", "0");

        // On machines that do not tell how large their caches are it collects garbage every 256 KB.
        start.Environment.TryAdd("DOTNET_GCgen0size", "0x1000000");

        // Each process that is killed would leave three files for debuggers in the temporary folder. Nobody looks into it unless it echoes.
        if (echo is null)
            foreach (var way in DebuggersWays) start.Environment.TryAdd(way, "0");
        try
        {
            return new ChildProcess(Process.Start(start)!, echo);
        }
        catch (System.ComponentModel.Win32Exception error)
        {
            throw new InvalidOperationException(
                $"{program.Dotnet} cannot be started ({error.Message}): simulations run in separate processes; "
                + "set DOTNET_ROOT to where .NET is", error);
        }
    }

    /// <summary>Runs seeds.</summary>
    /// <param name="order">The seeds and other settings.</param>
    /// <param name="progress">Called after each seed.</param>
    /// <param name="cancellation">Kills it.</param>
    /// <returns>The results, up to the last seed or to the first that failed.</returns>
    /// <exception cref="OperationCanceledException">It was killed.</exception>
    public async Task<IReadOnlyList<SeedResult>> RunAsync(RunOrder order, Action? progress, CancellationToken cancellation)
    {
        using var killing = cancellation.Register(Kill);
        var results = new List<SeedResult>();
        SeedResult? begun = null;
        IsFit = false;
        try
        {
            await _process.StandardInput.WriteLineAsync(order.ToLine()).ConfigureAwait(false);
            await _process.StandardInput.FlushAsync(CancellationToken.None).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // It has ended already; its output says why.
        }

        while (await _process.StandardOutput.ReadLineAsync(CancellationToken.None).ConfigureAwait(false) is { } line)
        {
            var result = SeedResult.Parse(line, out var said);
            if (said.Length > 0 || result is null) Say(said);
            if (result is { IsBeginning: true }) begun = Known(result, begun);
            if (result is null or { IsBeginning: true }) continue;
            results.Add(Known(result, begun) with { Output = TakeSaid(), First = order.First });
            progress?.Invoke();
            if (!order.EndsWith(result) && !result.IsLast) continue;
            IsFit = !result.IsLast;
            return results;
        }

        await _process.WaitForExitAsync(CancellationToken.None).ConfigureAwait(false);
        await _errors.ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        var ended = Ended(order.First + (ulong)results.Count);
        results.Add(begun?.Error is not null && begun.Seed == ended.Seed
            ? begun with { IsBeginning = false, Output = ended.Output, First = order.First }
            : Known(ended, begun) with { First = order.First });
        return results;
    }

    /// <summary>Ends it.</summary>
    public void Dispose()
    {
        Kill();
        _process.Dispose();
    }

    /// <summary>Adds the data from the start of a run to a result that lacks it.</summary>
    private static SeedResult Known(SeedResult result, SeedResult? begun) => result.Plan is not null || begun?.Seed != result.Seed
        ? result
        : result with { Plan = begun.Plan, Hosts = begun.Hosts, Clients = begun.Clients };

    private SeedResult Ended(ulong seed)
    {
        var code = _process.ExitCode;
        var output = TakeSaid();
        var error = $"the simulation's process ended with exit code {code}: the code exited or crashed it";
        string[] words = output.Length == 0 ? [error] : [error, "its last words:", .. output.TakeLast(MaxLastWords)];
        return new SeedResult(seed, 0, string.Join(Environment.NewLine, words))
        {
            Kind = $"exit code {code}",
            Output = output,
        };
    }

    private async Task ReadErrorsAsync()
    {
        try
        {
            while (await _process.StandardError.ReadLineAsync(CancellationToken.None).ConfigureAwait(false) is { } line) Say(line);
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException or InvalidOperationException)
        {
            // The process was killed, and its output is no longer needed.
        }
    }

    private void Say(string line)
    {
        _echo?.Invoke(line);
        lock (_said)
        {
            if (_said.Count == MaxLines) _said.Dequeue();
            _said.Enqueue(line);
        }
    }

    private string[] TakeSaid()
    {
        lock (_said)
        {
            string[] said = [.. _said];
            _said.Clear();
            return said;
        }
    }

    private void Kill()
    {
        try
        {
            _process.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // It has ended.
        }
    }
}
