using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>The terminal of a container with <c>tty</c>. Nobody types, so its settings are only kept.</summary>
/// <param name="leader">The leader of its session.</param>
/// <param name="screen">Takes what is written to it.</param>
internal sealed class Teletype(ProgramProcess leader, OpenFile screen)
{
    private const uint Set = 0x5402, SetDrained = 0x5403, SetFlushed = 0x5404, SetGroup = 0x5410, SetSize = 0x5414;
    private const uint SetWithSpeeds = 0x402c542b, Flush = 0x540b, Drain = 0x5409;
    private const int PlainLength = 36;

    /// <summary>The kernel's <c>termios2</c>, as a new terminal has it.</summary>
    private readonly byte[] _settings = Convert.FromHexString(
        "0005000005000000BF0000003B8A0000" + "00031C7F150400010011131A00120F1716000000" + "0096000000960000");

    private int _group = leader.OwnId;
    private ulong _size;

    /// <summary>Gets whether it is the controlling terminal of a thread.</summary>
    public bool Controls(ProgramThread thread) =>
        thread.Sandbox.NumberFor(thread.Tracee.ReadOwnNumber("NSsid:")) == leader.OwnId;

    /// <summary>Opens it as <c>/dev/tty</c>.</summary>
    public OpenFile Open(int flags) =>
        new Device(leader.Machine, screen) { Teletype = this, IsNonblocking = (flags & O_NONBLOCK) != 0 };

    /// <summary>Answers <c>ioctl</c>; null for a request that it does not know.</summary>
    public long? Control(ProgramThread thread)
    {
        (_, uint request, ulong value) = thread.Arguments;
        var tracee = thread.Tracee;
        bool? isValid = request switch
        {
            TCGETS => tracee.Write(value, _settings.AsSpan(0, PlainLength)),
            TCGETS2 => tracee.Write(value, _settings.AsSpan()),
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

    private sealed class Device(Machine machine, OpenFile screen) : OpenFile(machine)
    {
        public override Readiness Readiness => POLLOUT;

        public override bool IsStream => true;

        public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => -EAGAIN;

        public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
            screen.Write(thread, memory, flags);
    }
}
