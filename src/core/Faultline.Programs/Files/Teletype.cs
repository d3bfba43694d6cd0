using Faultline.Programs.Machines;

namespace Faultline.Programs.Files;

/// <summary>The terminal of a container with <c>tty</c>. Nobody types, so its settings are only kept.</summary>
/// <param name="group">The process group in the foreground.</param>
internal sealed class Teletype(int group)
{
    private const uint Set = 0x5402, SetDrained = 0x5403, SetFlushed = 0x5404, SetGroup = 0x5410, SetSize = 0x5414;
    private const uint GetWithSpeeds = 0x802c542a, SetWithSpeeds = 0x402c542b, Flush = 0x540b, Drain = 0x5409;
    private const int PlainLength = 36;

    /// <summary>The kernel's <c>termios2</c>, as a new terminal has it.</summary>
    private readonly byte[] _settings = Convert.FromHexString(
        "0005000005000000BF0000003B8A0000" + "00031C7F150400010011131A00120F1716000000" + "0096000000960000");

    private int _group = group;
    private ulong _size;

    /// <summary>Answers <c>ioctl</c>; null for a request that it does not know.</summary>
    public long? Control(ProgramThread thread)
    {
        (_, uint request, ulong value) = thread.Arguments;
        var tracee = thread.Tracee;
        bool? isValid = request switch
        {
            TCGETS => tracee.Write(value, _settings.AsSpan(0, PlainLength)),
            GetWithSpeeds => tracee.Write(value, _settings.AsSpan()),
            Set or SetDrained or SetFlushed => tracee.Read(value, _settings.AsSpan(0, PlainLength)) == PlainLength,
            >= SetWithSpeeds and <= SetWithSpeeds + 2 => tracee.Read(value, _settings) == _settings.Length,
            TIOCGPGRP => tracee.TryWrite(value, _group),
            SetGroup => tracee.TryRead(value, out _group),
            TIOCGWINSZ => tracee.TryWrite(value, _size),
            SetSize => tracee.TryRead(value, out _size),
            Flush or Drain => true,
            _ => null,
        };
        return isValid is null ? null : isValid.Value ? 0 : -EFAULT;
    }
}
