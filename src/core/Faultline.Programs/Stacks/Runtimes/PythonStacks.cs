using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>Lets the sending thread run <c>Hooks/stack.py</c> instead of going on. This works on x64.</summary>
internal sealed partial class PythonStacks : IStackReader
{
    /// <summary>A function may use so many bytes below its stack pointer.</summary>
    private const ulong RedZone = 128;

    private static readonly string[] Files = ["python", "libpython"];

    public bool Runs(ProcessCode code) => code.Has(Files);

    public void Ask(Sender sender)
    {
        if (RuntimeInformation.ProcessArchitecture != Architecture.X64
            || sender.Code.Find("PyGILState_Ensure", Files) is not { } takeLock
            || sender.Code.Find("PyRun_SimpleString", Files) is not { } run)
            return;

        var tracee = sender.Thread.Tracee;
        var call = FormattableString.Invariant($"\nprint_stack({sender.Descriptor})\n\0");
        byte[] script = [.. StackHook.Load("stack.py"), .. Encoding.ASCII.GetBytes(call)];
        tracee.ReadRegisters();
        var address = (tracee.Registers.Stack - RedZone - (ulong)script.Length) & ~15UL;
        if (!tracee.Write(address, script)) return;

        // The entry point of the program is never needed again.
        var entry = sender.Thread.Process.Start![AT_ENTRY];
        byte[] toRax = [0x48, 0xb8], toRdi = [0x48, 0xbf], callRax = [0xff, 0xd0], trap = [0x0f, 0x0b];
        tracee.WriteCode(entry,
        [
            .. toRax, .. BitConverter.GetBytes(takeLock), .. callRax, .. toRdi, .. BitConverter.GetBytes(address),
            .. toRax, .. BitConverter.GetBytes(run), .. callRax, .. trap,
        ]);
        tracee.Registers.Next = entry;
        tracee.Registers.Stack = address;
        tracee.WriteRegisters();
        sender.Resume();
    }

    public StackReading? Read(Sender sender) => Parse(sender.Output);

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message) =>
        OwnFrames(FrameText.FramesIn(log.Take(message).Reverse().TakeWhile(FrameText.IsIndented), Frame));

    /// <summary>The hook's word is the directory of an application that is installed like a library, if any.</summary>
    public static StackReading? Parse(string output)
    {
        if (StackHook.LinesIn(output) is not [var (word, frames), ..]) return null;
        if (word == "deferred") return StackReading.Missing(StackGap.Deferred);
        var own = OwnFrames(frames).ToList();
        return StackReading.Of(own is [] ? frames.Select(frame => InPackage(frame, word)).OfType<CodeFrame>() : own);
    }

    private static CodeFrame? InPackage(CodeFrame frame, string directory)
    {
        if (directory is "" || !frame.File.StartsWith(directory, StringComparison.Ordinal)) return null;
        var parent = directory[..^1].LastIndexOf('/');
        return frame with { IsScript = true, FileInModule = frame.File[(parent + 1)..] };
    }

    private static IEnumerable<CodeFrame> OwnFrames(IEnumerable<CodeFrame> frames) => frames
        .Where(static frame => frame.File.EndsWith(".py", StringComparison.Ordinal))
        .Where(static frame => !frame.IsIn("/site-packages/", "/dist-packages/", "/lib/python", "/lib64/python"))
        .Select(static frame => frame with { IsScript = true });

    [GeneratedRegex("""^\s+File "(?<file>[^"]+)", line (?<line>[0-9]{1,9}), in (?<function>\S+)""")]
    private static partial Regex Frame { get; }
}
