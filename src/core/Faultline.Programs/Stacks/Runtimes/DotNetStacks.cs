using System.Text.RegularExpressions;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>Breaks the call. <c>Hooks/StartupHook.cs</c> then prints each <c>await</c> that the error passes.</summary>
/// <remarks>The stack of the sender is of no use: after an <c>await</c> in the driver, it has no caller.</remarks>
internal sealed partial class DotNetStacks : IStackReader
{
    /// <summary>Libraries retry, so the repetitions of the call are broken too.</summary>
    private const int MaxRetries = 50;

    private static readonly TimeSpan Unwinding = TimeSpan.FromMilliseconds(50);

    public StackHook Hook { get; } = new("StartupHook.dll", "DOTNET_STARTUP_HOOKS", "", ':');

    public TimeSpan Patience => TimeSpan.FromMinutes(2);

    public bool Runs(ProcessCode code) => code.Has("libcoreclr.so");

    public void Prepare(ProgramHost caller, CallPoint call)
    {
        var fault = new CallFault
        {
            Start = TimeSpan.Zero,
            End = TimeSpan.Zero,
            Node = call.Caller,
            Peer = call.Callee,
            Call = call.Name,
            Failure = CallFailure.LostRequest,
            Times = MaxRetries,
        };
        _ = new CallBreaker(caller.Machine, fault, new FaultEffect()) { Skips = call.Occurrence - 1 };
    }

    public void Ask(Sender sender) => sender.Resume();

    public StackReading? Read(Sender sender)
    {
        if (!sender.HasMovedOn && sender.Silence < Unwinding) return null;
        if (Parse(sender.OutputBeforeNextCall) is { } reading) return reading;
        return sender.HasMovedOn ? StackReading.Missing(StackGap.NoStack) : null;
    }

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message)
    {
        var trace = log.Skip(message + 1)
            .TakeWhile(static line => FrameText.IsIndented(line) || line is ['-', '-', ..]);
        return FrameText.FramesIn(trace, Frame).Select(static frame => frame with { MayBeLibrary = true });
    }

    /// <returns>The stack; null if the error has not reached the application.</returns>
    public static StackReading? Parse(string output)
    {
        var lines = StackHook.LinesIn(output);
        if (lines is []) return null;
        if (lines[0].Word == "no-symbols") return StackReading.Missing(StackGap.NoSymbols);

        // A method that catches the error and throws it again appears twice.
        return StackReading.Of(lines.SelectMany(static line => line.Frames)
            .DistinctBy(static frame => (frame.File, frame.Function)));
    }

    [GeneratedRegex(@"^\s+at [^(]*?(?<function>[^.(]+)\(.*\) in (?<file>.+):line (?<line>[0-9]{1,9})")]
    private static partial Regex Frame { get; }
}
