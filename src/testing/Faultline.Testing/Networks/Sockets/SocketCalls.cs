using System.Net.Sockets;
using System.Runtime.InteropServices;
using Faultline.Testing.Driving;
using Faultline.Testing.Files;
using Faultline.Testing.Interposition;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>
/// The calls of the operating system in which all of <see cref="System.Net.Sockets"/> ends: simulated code reaches the simulated network
/// by them, with the framework's own classes above, and nothing else.
/// </summary>
/// <remarks>On Linux only. While a call has to wait, other threads continue.</remarks>
internal static unsafe class SocketCalls
{
    private const int Unix = 1;
    private const int InterNetwork = 2;
    private const int InterNetworkV6 = 23;
    private const int Peeks = 2;
    private const int SocketLevel = 0xFFFF;
    private const int TypeOption = 0x1008;
    private const int MaxFileBytes = 1 << 16;

    /// <summary>Whether they are taken over.</summary>
    public static bool AreTaken { get; private set; }

    /// <summary>Takes them over, in this process.</summary>
    public static void Take()
    {
        if (AreTaken || !BlockingCalls.AreTaken) return;
        AreTaken = Interception.Put("Socket", (delegate* unmanaged<int, int, int, nint*, long>)&Create)
            & Interception.Put("Close", (delegate* unmanaged<nint, long>)&Close)
            & Interception.Put("Bind", (delegate* unmanaged<nint, int, byte*, int, long>)&Bind)
            & Interception.Put("Listen", (delegate* unmanaged<nint, int, long>)&Listen)
            & Interception.Put("Accept", (delegate* unmanaged<nint, byte*, int*, nint*, long>)&Accept)
            & Interception.Put("Connect", (delegate* unmanaged<nint, byte*, int, long>)&Connect)
            & Interception.Put("Connectx", (delegate* unmanaged<nint, byte*, int, long>)&Connect)
            & Interception.Put("Disconnect", (delegate* unmanaged<nint, long>)&Disconnect)
            & Interception.Put("Shutdown", (delegate* unmanaged<nint, int, long>)&Shutdown)
            & Interception.Put("Receive", (delegate* unmanaged<nint, byte*, int, int, int*, long>)&Receive)
            & Interception.Put("ReceiveMessage", (delegate* unmanaged<nint, Message*, int, long*, long>)&ReceiveMessage)
            & Interception.Put("Send", (delegate* unmanaged<nint, byte*, int, int, int*, long>)&Send)
            & Interception.Put("SendMessage", (delegate* unmanaged<nint, Message*, int, long*, long>)&SendMessage)
            & Interception.Put("SendFile", (delegate* unmanaged<nint, nint, long, long, long*, long>)&SendFile)
            & Interception.Put("GetSockName", (delegate* unmanaged<nint, byte*, int*, long>)&GetLocal)
            & Interception.Put("GetPeerName", (delegate* unmanaged<nint, byte*, int*, long>)&GetRemote)
            & Interception.Put("GetBytesAvailable", (delegate* unmanaged<nint, int*, long>)&GetAvailable)
            & Interception.Put("GetSocketErrorOption", (delegate* unmanaged<nint, int*, long>)&GetError)
            & Interception.Put("GetSockOpt", (delegate* unmanaged<nint, int, int, byte*, int*, long>)&GetOption)
            & Interception.Put("SetSockOpt", (delegate* unmanaged<nint, int, int, byte*, int, long>)&SetOption)
            & Interception.Put("SetRawSockOpt", (delegate* unmanaged<nint, int, int, byte*, int, long>)&SetRawOption)
            & Interception.Put("GetLingerOption", (delegate* unmanaged<nint, int*, long>)&GetLinger)
            & Interception.Put("GetRawSockOpt", (delegate* unmanaged<nint, int, int, byte*, int*, long>)&GetRawOption)
            & Interception.Put("SetLingerOption", (delegate* unmanaged<nint, int*, long>)&SetLinger)
            & Interception.Put("SetReceiveTimeout", (delegate* unmanaged<nint, int, long>)&SetReceiveTimeout)
            & Interception.Put("SetSendTimeout", (delegate* unmanaged<nint, int, long>)&SetSendTimeout)
            & Interception.Put("SetIPv4MulticastOption", (delegate* unmanaged<nint, long>)&Ignore)
            & Interception.Put("SetIPv6MulticastOption", (delegate* unmanaged<nint, long>)&Ignore)
            & Interception.Put("FcntlSetIsNonBlocking", (delegate* unmanaged<nint, int, long>)&SetNonBlocking)
            & ReadinessCalls.TryTake()
            & NameCalls.TryTake();
    }

    [UnmanagedCallersOnly]
    private static long Create(int family, int type, int protocol, nint* number) => BlockingCalls.Do(
        (family, type, Number: (nint)number), static (_, call) =>
        {
            // The others are real, and cannot be connected.
            if (!AreTaken || call.family is not (Unix or InterNetwork or InterNetworkV6)) return Interception.GoOn;
            if (SocketTable.Process() is not { } process) return Interception.GoOn;
            var isV6 = call.family == InterNetworkV6;
            MachineSocket? socket = (SocketType)call.type switch
            {
                SocketType.Stream when call.family == Unix => new UnixSocket(process),
                SocketType.Stream => new StreamSocket(process, isV6),
                SocketType.Dgram when call.family != Unix => new DatagramEnd(process, isV6),
                _ => null,
            };
            if (socket is null) return Interception.GoOn;
            *(nint*)call.Number = SocketTable.Add(socket);
            return 0;
        });

    [UnmanagedCallersOnly]
    private static long Close(nint number)
    {
        if (FileTable.IsSimulated(number))
        {
            FileTable.Close(number);
            return 0;
        }

        return On(number, number, static (_, socket, number) =>
        {
            SocketTable.Remove(number);
            socket.Close();
            return NativeError.Success;
        });
    }

    [UnmanagedCallersOnly]
    private static long Bind(nint number, int protocol, byte* address, int length) => On(
        number, (Address: (nint)address, length), static (_, socket, call) =>
        {
            var bytes = new ReadOnlySpan<byte>((void*)call.Address, call.length);
            if (socket is UnixSocket unix) return unix.Bind(NativeAddress.PathOf(bytes));
            return NativeAddress.Read(bytes) is { } local ? socket.Bind(local) : NativeError.Invalid;
        });

    [UnmanagedCallersOnly]
    private static long Listen(nint number, int backlog) =>
        On(number, backlog, static (_, socket, backlog) => socket.Listen(backlog));

    [UnmanagedCallersOnly]
    private static long Accept(nint number, byte* address, int* length, nint* accepted) => On(
        number, (Address: (nint)address, Length: (nint)length, Accepted: (nint)accepted), static (me, socket, call) =>
        {
            var error = socket.Accept(out var one);
            while (error == NativeError.WouldBlock && Waits(me, socket, receives: true)) error = socket.Accept(out one);
            if (one is null) return error;
            *(nint*)call.Accepted = SocketTable.Add(one);
            Write(one, one.Origin, call.Address, call.Length);
            return NativeError.Success;
        });

    [UnmanagedCallersOnly]
    private static long Connect(nint number, byte* address, int length)
    {
        var bytes = new ReadOnlySpan<byte>(address, length);
        if (SocketTable.Find(number) is null) return Refuse("a connection to", bytes);
        return On(number, (Address: (nint)address, length), static (me, socket, call) =>
        {
            var bytes = new ReadOnlySpan<byte>((void*)call.Address, call.length);
            NativeError error;
            if (socket is UnixSocket unix)
            {
                error = unix.Connect(NativeAddress.PathOf(bytes));
            }
            else
            {
                if (NativeAddress.Read(bytes) is not { } address) return NativeError.Invalid;
                if (SocketTable.Find(socket.Process, address) is not { } peer) return NativeError.Unreachable;
                error = socket.Connect(peer, address);
            }

            if (error != NativeError.InProgress || socket.IsNonBlocking) return error;
            BlockingCalls.Wait(me, Timeout.Infinite, () => socket.IsWritable);
            return socket.TakeError();
        });
    }

    [UnmanagedCallersOnly]
    private static long Disconnect(nint number) => On(number, 0, static (_, socket, _) =>
    {
        socket.Disconnect();
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long Shutdown(nint number, int how) => On(number, how, static (_, socket, how) => socket.Shutdown((SocketShutdown)how));

    [UnmanagedCallersOnly]
    private static long Receive(nint number, byte* bytes, int length, int flags, int* received) => On(
        number, (Bytes: (nint)bytes, length, flags, Received: (nint)received), static (me, socket, call) =>
        {
            var error = Receive(me, socket, new Span<byte>((void*)call.Bytes, call.length), call.flags, out var count, out _);
            *(int*)call.Received = count;
            return error;
        });

    [UnmanagedCallersOnly]
    private static long ReceiveMessage(nint number, Message* message, int flags, long* received) => On(
        number, (Message: (nint)message, flags, Received: (nint)received), static (me, socket, call) =>
        {
            var message = (Message*)call.Message;
            var target = message->PartCount == 1 ? message->Parts[0].Bytes : new byte[message->Length];
            var error = Receive(me, socket, target, call.flags, out var count, out var from);
            if (message->PartCount != 1) message->Scatter(target[..count]);
            message->AddressBytes = from is null ? 0
                : NativeAddress.Write(from, socket.IsV6, new Span<byte>(message->Address, message->AddressBytes));
            (message->ControlBytes, message->Flags) = (0, 0);
            *(long*)call.Received = count;
            return error;
        });

    [UnmanagedCallersOnly]
    private static long Send(nint number, byte* bytes, int length, int flags, int* sent) => On(
        number, (Bytes: (nint)bytes, length, Sent: (nint)sent), static (me, socket, call) =>
        {
            var error = Send(me, socket, new ReadOnlySpan<byte>((void*)call.Bytes, call.length), null, out var count);
            *(int*)call.Sent = count;
            return error;
        });

    [UnmanagedCallersOnly]
    private static long SendMessage(nint number, Message* message, int flags, long* sent)
    {
        var address = new ReadOnlySpan<byte>(message->Address, message->AddressBytes);
        if (!address.IsEmpty && SocketTable.Find(number) is null) return Refuse("a datagram to", address);
        return On(number, (Message: (nint)message, Sent: (nint)sent), static (me, socket, call) =>
        {
            var message = (Message*)call.Message;
            var to = NativeAddress.Read(new ReadOnlySpan<byte>(message->Address, message->AddressBytes));
            var error = Send(me, socket, message->PartCount == 1 ? message->Parts[0].Bytes : message->Gather(), to, out var count);
            *(long*)call.Sent = count;
            return error;
        });
    }

    [UnmanagedCallersOnly]
    private static long SendFile(nint number, nint file, long offset, long length, long* sent) => On(
        number, (file, offset, length, Sent: (nint)sent), static (me, socket, call) =>
        {
            using var file = new SafeFileHandle(call.file, ownsHandle: false);
            var bytes = new byte[Math.Min(call.length, MaxFileBytes)];
            var read = RandomAccess.Read(file, bytes, call.offset);
            var error = Send(me, socket, bytes.AsSpan(0, read), null, out var count);
            *(long*)call.Sent = count;
            return error;
        });

    [UnmanagedCallersOnly]
    private static long GetLocal(nint number, byte* address, int* length) => On(
        number, (Address: (nint)address, Length: (nint)length), static (_, socket, call) =>
        {
            Write(socket, socket.Local, call.Address, call.Length);
            return NativeError.Success;
        });

    [UnmanagedCallersOnly]
    private static long GetRemote(nint number, byte* address, int* length) => On(
        number, (Address: (nint)address, Length: (nint)length), static (_, socket, call) =>
        {
            if (socket.Remote is not { } remote) return NativeError.NotConnected;
            Write(socket, remote, call.Address, call.Length);
            return NativeError.Success;
        });

    [UnmanagedCallersOnly]
    private static long GetAvailable(nint number, int* count) => On(number, (nint)count, static (_, socket, count) =>
    {
        *(int*)count = socket.Available;
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long GetError(nint number, int* error) => On(number, (nint)error, static (_, socket, error) =>
    {
        *(int*)error = (int)socket.TakeError();
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long GetOption(nint number, int level, int name, byte* value, int* length) =>
        ReadOption(number, level, name, value, length, isRaw: false);

    [UnmanagedCallersOnly]
    private static long GetRawOption(nint number, int level, int name, byte* value, int* length) =>
        ReadOption(number, level, name, value, length, isRaw: true);

    [UnmanagedCallersOnly]
    private static long SetOption(nint number, int level, int name, byte* value, int length) =>
        WriteOption(number, level, name, value, length, isRaw: false);

    [UnmanagedCallersOnly]
    private static long SetRawOption(nint number, int level, int name, byte* value, int length) =>
        WriteOption(number, level, name, value, length, isRaw: true);

    private static long ReadOption(nint number, int level, int name, byte* value, int* length, bool isRaw) => On(
        number, (level, name, Value: (nint)value, Length: (nint)length, isRaw), static (_, socket, call) =>
        {
            var known = TcpOptionCalls.Find(call.level, call.name, call.isRaw);
            var value = call is { level: SocketLevel, name: TypeOption }
                ? BitConverter.GetBytes((int)socket.Type)
                : socket.Options.GetValueOrDefault(known?.Key ?? (call.level, call.name))
                    ?? BitConverter.GetBytes(known?.Default ?? 0);
            var count = Math.Min(value.Length, *(int*)call.Length);
            value.AsSpan(0, count).CopyTo(new Span<byte>((void*)call.Value, count));
            *(int*)call.Length = count;
            return NativeError.Success;
        });

    private static long WriteOption(nint number, int level, int name, byte* value, int length, bool isRaw) => On(
        number, (level, name, Value: (nint)value, length, isRaw), static (_, socket, call) =>
        {
            var (value, known) = (new ReadOnlySpan<byte>((void*)call.Value, call.length).ToArray(),
                TcpOptionCalls.Find(call.level, call.name, call.isRaw));
            var error = known is not { Option: var option } ? NativeError.Success
                : value.Length < sizeof(int) ? NativeError.Invalid
                : socket.SetOption(option, BitConverter.ToInt32(value));
            if (error == NativeError.Success) socket.Options[known?.Key ?? (call.level, call.name)] = value;
            return error;
        });

    [UnmanagedCallersOnly]
    private static long GetLinger(nint number, int* option) => On(number, (nint)option, static (_, socket, option) =>
    {
        (((int*)option)[0], ((int*)option)[1]) = socket.Linger;
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long SetLinger(nint number, int* option) => On(number, (option[0], option[1]), static (_, socket, linger) =>
    {
        socket.Linger = linger;
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long SetReceiveTimeout(nint number, int milliseconds) => On(number, milliseconds, static (_, socket, milliseconds) =>
    {
        socket.ReceiveTimeout = milliseconds == 0 ? Timeout.Infinite : milliseconds;
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long SetSendTimeout(nint number, int milliseconds) => On(number, milliseconds, static (_, socket, milliseconds) =>
    {
        socket.SendTimeout = milliseconds == 0 ? Timeout.Infinite : milliseconds;
        return NativeError.Success;
    });

    [UnmanagedCallersOnly]
    private static long Ignore(nint number) => On(number, 0, static (_, _, _) => NativeError.Success);

    [UnmanagedCallersOnly]
    private static long SetNonBlocking(nint number, int isNonBlocking) => On(number, isNonBlocking, static (_, socket, isNonBlocking) =>
    {
        socket.IsNonBlocking = isNonBlocking != 0;
        return NativeError.Success;
    });

    private static NativeError Receive(
        SimulatedThread me, MachineSocket socket, Span<byte> target, int flags, out int count, out System.Net.IPEndPoint? from)
    {
        var peeks = (flags & Peeks) != 0;
        var error = socket.Receive(target, peeks, out count, out from);
        while (error == NativeError.WouldBlock && Waits(me, socket, receives: true))
            error = socket.Receive(target, peeks, out count, out from);
        return error;
    }

    private static NativeError Send(
        SimulatedThread me, MachineSocket socket, ReadOnlySpan<byte> bytes, System.Net.IPEndPoint? to, out int count)
    {
        var error = socket.Send(bytes, to, out count);
        while (error == NativeError.WouldBlock && Waits(me, socket, receives: false)) error = socket.Send(bytes, to, out count);
        return error;
    }

    /// <summary>Waits where a call has to, unless the code wants to be told instead.</summary>
    /// <returns>Whether to try again.</returns>
    private static bool Waits(SimulatedThread me, MachineSocket socket, bool receives) => !socket.IsNonBlocking && (receives
        ? BlockingCalls.Wait(me, socket.ReceiveTimeout, () => socket.IsReadable)
        : BlockingCalls.Wait(me, socket.SendTimeout, () => socket.IsWritable));

    /// <summary>Calls a function with a simulated socket; calls for the machine's own files go through unchanged.</summary>
    private static long On<T>(nint number, T call, Func<SimulatedThread, MachineSocket, T, NativeError> answer) =>
        SocketTable.Find(number) is not { } socket
            ? Interception.GoOn
            : BlockingCalls.Do((socket, call, answer), static (me, all) => (long)all.answer(me, all.socket, all.call));

    /// <summary>Refuses a connection that would leave the simulation.</summary>
    private static long Refuse(string use, ReadOnlySpan<byte> address)
    {
        if (!RealNetwork.IsWatched) return Interception.GoOn;
        RealNetwork.Find($"{use} {NativeAddress.WordsOf(address)}");
        return (long)NativeError.Unreachable;
    }

    private static void Write(MachineSocket socket, System.Net.IPEndPoint address, nint target, nint length)
    {
        var bytes = new Span<byte>((void*)target, *(int*)length);
        *(int*)length = socket is UnixSocket unix
            ? NativeAddress.Write(unix.Path, bytes)
            : NativeAddress.Write(address, socket.IsV6, bytes);
    }
}
