using System.Globalization;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>The signals of a thread, as the kernel shows them.</summary>
/// <param name="Own">Those that have been sent to the thread, and not yet been handled.</param>
/// <param name="Shared">The same for its process.</param>
/// <param name="Blocked">Those that the thread does not want now.</param>
/// <param name="Ignored">Those that have no effect.</param>
/// <param name="Caught">Those for which the program has a handler.</param>
internal readonly record struct SignalMasks(ulong Own, ulong Shared, ulong Blocked, ulong Ignored, ulong Caught)
{
    /// <summary>Signals that do nothing unless a program has a handler.</summary>
    private static readonly ulong HarmlessByDefault =
        Signals.Bit(SIGCHLD) | Signals.Bit(SIGURG) | Signals.Bit(SIGWINCH) | Signals.Bit(SIGCONT);

    public ulong Pending => Own | Shared;

    /// <summary>Gets the pending signals that interrupt a waiting thread.</summary>
    public ulong Interrupting => Pending & ~Blocked & (Caught | (~Ignored & ~HarmlessByDefault));

    /// <summary>Gets whether a signal ends the process when it is delivered.</summary>
    public bool IsFatal(int signal) => signal is not (SIGSTOP or SIGTSTP or SIGTTIN or SIGTTOU)
        && (Signals.Bit(signal) & (Caught | Ignored | HarmlessByDefault)) == 0;

    /// <summary>Reads the signals of a thread; none if it has ended.</summary>
    public static SignalMasks Read(Tracee thread)
    {
        string text;
        try
        {
            text = File.ReadAllText(thread.ProcessFile("status"));
        }
        catch (IOException)
        {
            return default;
        }

        return new(Field("SigPnd:"), Field("ShdPnd:"), Field("SigBlk:"), Field("SigIgn:"), Field("SigCgt:"));

        ulong Field(string name)
        {
            var start = text.IndexOf(name, StringComparison.Ordinal);
            if (start < 0) return 0;
            var digits = text.AsSpan(start + name.Length, 17).Trim();
            return ulong.Parse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        }
    }
}
