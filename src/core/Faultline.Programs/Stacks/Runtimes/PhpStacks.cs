using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>Reads the frames of PHP 7.3 or later from its memory. A thread-safe build has them elsewhere.</summary>
internal sealed partial class PhpStacks : IStackReader
{
    /// <summary>The places of fields in <c>zend_execute_data</c>.</summary>
    private const ulong Instruction = 0, Function = 24, Previous = 48;

    /// <summary>The places of fields in <c>zend_function</c>, <c>zend_class_entry</c> and <c>zend_op</c>.</summary>
    private const ulong Name = 8, Class = 16, Line = 24;

    /// <summary>The place of a function's file depends on the version, and is between these.</summary>
    private const ulong FirstOfFile = 96, LastOfFile = 200;

    private const byte UserFunction = 2;
    private const int MaxFrames = 300, MaxText = 1_000, GlobalWords = 128;

    private static readonly string[] Files = ["php", "libphp", "mod_php"];

    public bool Runs(ProcessCode code) => code.Has(Files);

    public void Ask(Sender sender)
    {
    }

    public StackReading Read(Sender sender)
    {
        var memory = sender.Thread.Tracee;
        if (sender.Code.Find("executor_globals", Files) is not { } globals || PresentFrame(memory, globals) is not
            (> 0 and var frame))
            return StackReading.Missing(StackGap.NoStack);

        var frames = new List<CodeFrame>();
        for (var count = 0; frame != 0 && count < MaxFrames; count++, frame = memory.Read<ulong>(frame + Previous))
            if (Describe(memory, frame) is { } described)
                frames.Add(described);
        return StackReading.Of(OwnFrames(frames));
    }

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message)
    {
        if (!log[message].Contains("Uncaught ", StringComparison.Ordinal)) return [];
        var callers = log.Skip(message + 1).TakeWhile(static line => line is "Stack trace:" or ['#', ..]);
        return OwnFrames(FrameText.FramesIn(callers.Prepend(log[message]), Frame));
    }

    private static IEnumerable<CodeFrame> OwnFrames(IEnumerable<CodeFrame> frames) => frames
        .Where(static frame => !frame.IsIn("/vendor/", "/usr/share/php/"))
        .Select(static frame => frame with { IsScript = true });

    /// <summary>It follows the top, the end, the start and the size of a page of the interpreter's stack.</summary>
    private static ulong PresentFrame(Tracee memory, ulong globals)
    {
        const ulong page = 256 << 10, pageOfFiber = 16 << 10;
        var words = new ulong[GlobalWords];
        memory.Read(globals, MemoryMarshal.AsBytes(words.AsSpan()));
        for (var index = 0; index + 5 <= words.Length; index++)
        {
            if (words.AsSpan(index, 5) is [var top, var end, > 0 and var start, page or pageOfFiber, var frame]
                && start < top && top <= end)
                return frame;
        }

        return 0;
    }

    private static CodeFrame? Describe(Tracee memory, ulong frame)
    {
        var function = memory.Read<ulong>(frame + Function);
        if (function == 0 || memory.Read<byte>(function) != UserFunction) return null;
        var line = memory.Read<int>(memory.Read<ulong>(frame + Instruction) + Line);
        var name = TextAt(memory, function + Name);
        var type = memory.Read<ulong>(function + Class) is > 0 and var entry ? TextAt(memory, entry + Name) : "";
        if (type is not "" && name is not "") name = $"{type.Split('\\')[^1]}::{name}";
        for (var place = FirstOfFile; place < LastOfFile && line > 0; place += sizeof(ulong))
            if (TextAt(memory, function + place) is var file && ScriptPath.IsMatch(file))
                return new CodeFrame(file, line, name);
        return null;
    }

    /// <summary>Reads the <c>zend_string</c> to which a field points; empty if it does not.</summary>
    private static string TextAt(Tracee memory, ulong field)
    {
        const ulong length = 16, characters = 24;
        var text = memory.Read<ulong>(field);
        var size = memory.Read<ulong>(text + length);
        if (text == 0 || size > MaxText) return "";
        var read = memory.ReadText(text + characters, MaxText);
        return (ulong)PathText.BytesOf(read).Length == size ? read : "";
    }

    [GeneratedRegex(@"^/(?!\*).*\.(php|inc|module|phtml)$")]
    private static partial Regex ScriptPath { get; }

    /// <summary>A line of a trace names the function that is called there, and not its own.</summary>
    [GeneratedRegex(@"(^#[0-9]+| in) (?<file>/\S+?)[(:](?<line>[0-9]{1,9})(\):|$)")]
    private static partial Regex Frame { get; }
}
