using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>
/// Answers a program's questions to the kernel's network code (<c>netlink(7)</c>). Nothing ever changes.
/// </summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="kind">Its type, which makes no difference.</param>
internal sealed class RouteSocket(Machine machine, ProgramHost host, int kind)
    : MessageSocket(machine, host, AF_NETLINK, kind)
{
    private const int HeaderSize = 16;

    /// <summary>The number of a process's second socket. Further ones count down.</summary>
    private const int SecondNumber = -4097;

    private readonly Queue<byte[]> _answers = [];
    private Endpoint _own;

    public override SocketAddress Own => new(AF_NETLINK, _own);

    public override SocketAddress? Peer => new(AF_NETLINK);

    public override Readiness Readiness => (_answers.Count > 0 ? POLLIN : Readiness.Nothing) | POLLOUT;

    public override long Bind(ProgramThread thread, SocketAddress address)
    {
        if (address.Family != AF_NETLINK || (_own.Port != 0 && address.Port != _own.Port)) return -EINVAL;
        if (address.Port != 0 && IsTaken(address.Port)) return -EADDRINUSE;
        _own = address.Endpoint;
        TakeNumber(thread);
        return 0;
    }

    /// <summary>Only the kernel is listening.</summary>
    public override long Connect(ProgramThread thread, SocketAddress address)
    {
        if (address.Family == AF_UNSPEC) return 0;
        if (address != Peer) return address.Family == AF_NETLINK ? -EPERM : -EINVAL;
        TakeNumber(thread);
        return 0;
    }

    public override long Receive(
        ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_OOB)) return -EOPNOTSUPP;
        if (!_answers.TryPeek(out var answer)) return -EAGAIN;
        if (!flags.HasFlag(MSG_PEEK)) _answers.Dequeue();
        envelope?.Address = Peer;
        return GiveMessage(thread, memory, answer, flags, envelope);
    }

    public override long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_OOB)) return -EOPNOTSUPP;
        if (Connect(thread, envelope?.Address ?? Peer!.Value) is < 0 and var error) return error;
        if (Length(memory) > Option(SOL_SOCKET, SO_SNDBUF)) return -EMSGSIZE;
        if (TakeMessage(thread, memory, Length(memory)) is not { } bytes) return -EFAULT;
        for (var rest = bytes.AsSpan(); rest.Length >= HeaderSize;)
        {
            var header = MemoryMarshal.Read<Header>(rest);
            if (header.Length < HeaderSize || header.Length > rest.Length) break;
            Answer(thread, header, rest[HeaderSize..header.Length].ToArray());
            rest = rest[Math.Min(rest.Length, (header.Length + 3) & ~3)..];
        }

        Notify();
        return bytes.Length;
    }

    protected override void Close() => Machine.Network.Remove(this);

    private void Answer(ProgramThread thread, Header request, byte[] content)
    {
        // Of each four kinds of messages, the first describes something and the third asks for it.
        var (error, answer) = (0, (ushort)(request.Kind - 2));
        var isRequest = (request.Flags & NLM_F_REQUEST) != 0 && request.Kind >= RTM_NEWLINK && content.Length > 0;
        if (isRequest && request.Kind % 4 != 2)
        {
            error = EPERM;
        }
        else if (isRequest && (request.Flags & NLM_F_DUMP) != 0)
        {
            var entries = RouteMessages.List(thread, request.Kind, (AddressFamily)content[0]);
            if (entries.Length > 0) _answers.Enqueue([.. entries.SelectMany(one => Message(answer, NLM_F_MULTI, one))]);
            _answers.Enqueue(Message(NLMSG_DONE, NLM_F_MULTI, Bytes(0)));
            return;
        }
        else if (isRequest)
        {
            error = RouteMessages.Find(thread, request.Kind, content, out var entry);
            if (error == 0) _answers.Enqueue(Message(answer, 0, entry));
        }

        if (error == 0 && (request.Flags & NLM_F_ACK) == 0) return;
        var isCapped = error == 0 || Option(SOL_NETLINK, NETLINK_CAP_ACK) != 0;
        byte[] report = [.. Bytes(-error), .. Bytes(request), .. isCapped ? [] : content];
        _answers.Enqueue(Message(NLMSG_ERROR, (ushort)(isCapped ? NLM_F_CAPPED : 0), report));

        byte[] Message(ushort kind, ushort flags, byte[] body) =>
        [
            .. Bytes(new Header(HeaderSize + body.Length, kind, flags, request.Number, _own.Port)), .. body,
            .. new byte[-body.Length & 3],
        ];
    }

    private bool IsTaken(int number) =>
        Machine.Network.On<RouteSocket>(Host).Any(other => other != this && other._own.Port == number);

    private void TakeNumber(ProgramThread thread)
    {
        for (var number = thread.Process.OwnId; _own.Port == 0; number = Math.Min(number - 1, SecondNumber))
        {
            if (!IsTaken(number)) _own = _own with { Port = number };
        }

        Machine.Network.Add(this);
    }

    /// <summary>The kernel's <c>nlmsghdr</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Header(int Length, ushort Kind, ushort Flags, uint Number, int Asker);
}
