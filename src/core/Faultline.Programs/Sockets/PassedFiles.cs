using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>Descriptors on their way through a Unix socket (<c>SCM_RIGHTS</c>).</summary>
/// <remarks>
/// Only the kernel can move a real descriptor, and nobody knows yet which process will read it. So the sandbox's
/// <see cref="Sandbox.Keeper"/> holds it meanwhile. It travels over the real socket behind the simulated one.
/// </remarks>
internal sealed class PassedFiles
{
    /// <summary><c>SCM_MAX_FD</c>.</summary>
    public const int MaxCount = 253;

    private readonly Launcher _keeper;
    private readonly int[] _kept;
    private readonly OpenFile?[] _files;

    private PassedFiles(Launcher keeper, int[] kept, OpenFile?[] files)
    {
        (_keeper, _kept, _files) = (keeper, kept, files);
        foreach (var file in files) file?.AddReference();
    }

    private delegate long Caller(SystemCall call, params ReadOnlySpan<long> arguments);

    /// <summary>Takes descriptors from a thread whose present call sends them.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public static long Take(ProgramThread thread, int[] descriptors, out PassedFiles? passed)
    {
        var keeper = thread.Sandbox.Keeper;
        var kept = Move(thread, descriptors, descriptors.Length, toKeeper: true, MSG_CMSG_CLOEXEC);
        var isComplete = kept.Length == descriptors.Length;
        passed = isComplete ? new(keeper, kept, [.. descriptors.Select(one => thread.Process.Files[one])]) : null;
        if (isComplete) return 0;
        foreach (var one in kept) keeper.Call(SystemCall.close, one);
        return Array.TrueForAll(descriptors, thread.IsOpen) ? -ETOOMANYREFS : -EBADF;
    }

    /// <summary>Gives a thread whose present call receives them as many as it has room for.</summary>
    public void Give(ProgramThread thread, Envelope envelope, MessageFlags flags)
    {
        var most = Math.Min(_kept.Length, envelope.Room / sizeof(int));
        var given = most == 0 ? [] : Move(thread, _kept, most, toKeeper: false, flags & MSG_CMSG_CLOEXEC);
        foreach (var (descriptor, file) in given.Zip(_files)) thread.Process.Files[descriptor] = file;
        if (given.Length > 0) envelope.Add(SOL_SOCKET, SCM_RIGHTS, Bytes<int>(given));
        if (given.Length < _kept.Length) envelope.Flags |= MSG_CTRUNC;
        envelope.EndsRead = true;
    }

    /// <summary>Their message has been read or dropped.</summary>
    public void Release()
    {
        foreach (var one in _kept) _keeper.Call(SystemCall.close, one);
        foreach (var file in _files) file?.RemoveReference();
    }

    /// <returns>The numbers that the receiver has got: fewer if it has no more.</returns>
    private static int[] Move(ProgramThread thread, int[] descriptors, int most, bool toKeeper, MessageFlags flags)
    {
        var launcher = thread.Sandbox.Keeper;
        var socket = launcher.Call(SystemCall.socket, (long)AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC);
        if (socket < 0) return [];
        var keeper = new Side(launcher.Process, launcher.Call, (ulong)launcher.Put(0L), socket);
        var program = new Side(thread.Tracee, thread.Ask, thread.Buffer(), thread.Int(0));
        program.Join(keeper.Name());
        keeper.Join(program.Name());
        var (sender, receiver) = toKeeper ? (program, keeper) : (keeper, program);
        var received = sender.Send(descriptors) ? receiver.Receive(most, flags) : [];
        launcher.Call(SystemCall.close, socket);
        return received;
    }

    /// <summary>A process with a real socket for datagrams.</summary>
    /// <param name="Memory">Its memory.</param>
    /// <param name="Call">Lets it make a call.</param>
    /// <param name="Area">Where it has room for a header, with a name or a control message behind it.</param>
    /// <param name="Socket">The socket.</param>
    private readonly record struct Side(Tracee Memory, Caller Call, ulong Area, long Socket)
    {
        private ulong Content => Area + MessageHeader.SizeWithLength;

        /// <summary>Gets the abstract name of the socket, which the kernel chooses at the first use.</summary>
        public byte[] Name()
        {
            Memory.Write(Content, (ushort)AF_UNIX);
            Call(SystemCall.bind, Socket, (long)Content, sizeof(ushort));
            Memory.Write(Area, SocketAddress.MaxBytes);
            Call(SystemCall.getsockname, Socket, (long)Content, (long)Area);
            var name = new byte[Math.Clamp(Memory.Read<int>(Area), 0, SocketAddress.MaxBytes)];
            Memory.Read(Content, name);
            return name;
        }

        /// <summary>Lets the socket talk to one other alone, and drops what a stranger may have sent before.</summary>
        public void Join(byte[] name)
        {
            Memory.Write(Content, name);
            Call(SystemCall.connect, Socket, (long)Content, name.Length);
            while (Call(SystemCall.recvfrom, Socket, (long)Content, 0, (long)MSG_DONTWAIT) >= 0)
            {
            }
        }

        public bool Send(int[] descriptors)
        {
            var envelope = new Envelope(int.MaxValue);
            envelope.Add(SOL_SOCKET, SCM_RIGHTS, Bytes<int>(descriptors));
            Memory.Write(Content, envelope.Control);
            return Transfer(SystemCall.sendmsg, envelope.Control.Length, MessageFlags.None);
        }

        public int[] Receive(int most, MessageFlags flags)
        {
            if (!Transfer(SystemCall.recvmsg, Envelope.HeaderSize + (most * sizeof(int)), flags)) return [];
            var control = new byte[Memory.Read<MessageHeader>(Area).ControlLength];
            Memory.Read(Content, control);
            return Envelope.Parse(control) is [var rights]
                ? MemoryMarshal.Cast<byte, int>(rights.Content).ToArray()
                : [];
        }

        private bool Transfer(SystemCall call, int length, MessageFlags flags)
        {
            Memory.Write(Area, default(MessageHeader) with { Control = Content, ControlLength = (ulong)length });
            return Call(call, Socket, (long)Area, (long)(flags | MSG_DONTWAIT)) >= 0;
        }
    }
}
