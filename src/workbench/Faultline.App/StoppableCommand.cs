using System.CommandLine;
using System.CommandLine.Invocation;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Faultline.App;

/// <summary>Runs a command that signals can stop. The parser's own handler can crash at a second signal, and `timeout` sends two.</summary>
internal static class StoppableCommand
{
    private const int Interrupted = 130;
    private const int Terminated = 143;

    private static readonly TimeSpan SavingTime = TimeSpan.FromSeconds(30);

    /// <summary>Gets or sets whether the command needs more time after a signal, to write its results.</summary>
    public static bool SavesResults { get; set; }

    /// <summary>
    /// Gets or sets whether Ctrl+C is meant for a program to which the command has lent the terminal.
    /// </summary>
    public static bool IgnoresInterrupts { get; set; }

    /// <summary>Runs the command, and cancels it at Ctrl+C or SIGTERM.</summary>
    /// <param name="parsed">The command with its arguments.</param>
    /// <param name="patience">How long it may take to end after that.</param>
    /// <returns>Its exit code, or that of the signal if it does not end in time.</returns>
    public static async Task<int> RunAsync(ParseResult parsed, TimeSpan patience)
    {
        // Never disposed: a second signal may come while the process ends.
        var stop = new CancellationTokenSource();
        var code = Interrupted;
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            if (signal.Signal == PosixSignal.SIGINT && IgnoresInterrupts) return;
            if (signal.Signal == PosixSignal.SIGTERM) code = Terminated;
            stop.Cancel();
        }

        // Only asynchronous commands can be cancelled. SIGTERM ends the others at once.
        PosixSignal[] signals = parsed.Action is AsynchronousCommandLineAction
            ? [PosixSignal.SIGINT, PosixSignal.SIGQUIT, PosixSignal.SIGTERM]
            : [PosixSignal.SIGINT, PosixSignal.SIGQUIT];
        var handlers = Array.ConvertAll(signals, signal => PosixSignalRegistration.Create(signal, Stop));
        try
        {
            var configuration =
                new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null };
            var command = parsed.InvokeAsync(configuration, stop.Token);
            if (!command.IsCompleted) await WaitAsync(command, patience, stop.Token).ConfigureAwait(false);
            return command.IsCompleted ? await command.ConfigureAwait(false) : code;
        }
        finally
        {
            // After one signal they stay for good: a second one must not end the process before it has said why.
            if (stop.IsCancellationRequested) _ = GCHandle.Alloc(handlers);
            else Array.ForEach(handlers, static handler => handler.Dispose());
        }
    }

    /// <summary>Lets a service work until the user stops it or its time is over. If it fails before, this throws its error.</summary>
    public static async Task ServeAsync(Task failed, TimeSpan? time, CancellationToken cancellation)
    {
        var stopped = Task.Delay(time ?? Timeout.InfiniteTimeSpan, cancellation);
        await Task.WhenAny(failed, stopped).ConfigureAwait(false);
        if (!stopped.IsCompleted) await failed.ConfigureAwait(false);
    }

    /// <summary>Asks a process to end. .NET itself can only kill it.</summary>
    public static void Terminate(Process process)
    {
        if (OperatingSystem.IsWindows()) process.Kill(entireProcessTree: true);
        else Process.Start("kill", ["-TERM", $"{process.Id}"]).Dispose();
    }

    private static async Task WaitAsync(Task command, TimeSpan patience, CancellationToken stop)
    {
        await Task.WhenAny(command, Task.Delay(Timeout.Infinite, stop)).ConfigureAwait(false);
        if (SavesResults) patience = SavingTime;
        await Task.WhenAny(command, Task.Delay(patience, CancellationToken.None)).ConfigureAwait(false);
    }
}
