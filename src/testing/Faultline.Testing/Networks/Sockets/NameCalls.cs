using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>The calls that tell names and addresses of hosts: simulated code knows those of the simulation.</summary>
internal static unsafe class NameCalls
{
    private const string Local = "localhost";
    private const int InterNetworkV6 = 23;
    private const int TryAgain = 1;
    private const int NoSuchName = 5;

    /// <summary>Takes them over.</summary>
    public static bool TryTake() =>
        Interception.Put("GetHostEntryForName", (delegate* unmanaged<byte*, int, Entry*, long>)&Resolve)
        & Interception.Put("GetNameInfo", (delegate* unmanaged<byte*, int, byte, byte*, int, long>)&FindName)
        & Interception.Put("GetHostName", (delegate* unmanaged<byte*, int, long>)&GetOwnName);

    [UnmanagedCallersOnly]
    private static long Resolve(byte* name, int family, Entry* entry)
    {
        if (SimulatedThread.Current is null && RealNetwork.IsWatched) return Refuse(Marshal.PtrToStringUTF8((nint)name)!);
        return BlockingCalls.Do((Name: Marshal.PtrToStringUTF8((nint)name)!, family, Entry: (nint)entry), static (_, call) =>
        {
            if (SocketTable.Process() is not { } process) return Refuse(call.Name);
            if (call.Name is not (Local or "") && process.Network.FailsToResolve(call.Name)) return TryAgain;
            if (Find(process, call.Name) is not { Length: > 0 } addresses) return Refuse(call.Name);
            if (call.family == InterNetworkV6) return NoSuchName;
            var entry = (Entry*)call.Entry;

            // The runtime frees them.
            entry->Name = (byte*)NativeMemory.AllocZeroed((nuint)Encoding.UTF8.GetMaxByteCount(call.Name.Length));
            Write(call.Name, entry->Name, Encoding.UTF8.GetMaxByteCount(call.Name.Length));
            entry->Aliases = null;
            entry->Addresses = (Address*)NativeMemory.AllocZeroed((nuint)addresses.Length, (nuint)sizeof(Address));
            for (var i = 0; i < addresses.Length; i++) addresses[i].TryWriteBytes(new Span<byte>(entry->Addresses[i].Bytes, 16), out int _);
            entry->Count = addresses.Length;
            return 0;
        });
    }

    [UnmanagedCallersOnly]
    private static long FindName(byte* address, int length, byte isV6, byte* name, int nameLength) => BlockingCalls.Do(
        (Address: new IPAddress(new ReadOnlySpan<byte>(address, isV6 != 0 ? 16 : 4)), Name: (nint)name, nameLength), static (_, call) =>
        {
            if (SocketTable.Process() is not { } process) return Interception.GoOn;
            var found = IPAddress.IsLoopback(call.Address) ? process.Host : process.Simulation.Find(call.Address);
            if (found is null) return NoSuchName;
            Write(found.Name, (byte*)call.Name, call.nameLength);
            return 0;
        });

    [UnmanagedCallersOnly]
    private static long GetOwnName(byte* name, int length) => BlockingCalls.Do((Name: (nint)name, length), static (_, call) =>
    {
        if (SocketTable.Process() is not { } process) return Interception.GoOn;
        Write(process.Host.Name, (byte*)call.Name, call.length);
        return 0;
    });

    private static IPAddress[] Find(HostProcess process, string name) => name is Local or ""
        ? [IPAddress.Loopback]
        : [.. process.Simulation.Names.Find(name).Select(host => host == process.Host ? IPAddress.Loopback : host.Address)];

    private static long Refuse(string name)
    {
        RealNetwork.Find($"the address of \"{name}\"");
        return NoSuchName;
    }

    private static void Write(string words, byte* target, int length)
    {
        var bytes = Encoding.UTF8.GetBytes(words);
        var count = Math.Min(bytes.Length, length - 1);
        bytes.AsSpan(0, count).CopyTo(new Span<byte>(target, count));
        target[count] = 0;
    }

    /// <summary>The host information that the runtime asks for.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Entry
    {
        public byte* Name;
        public byte** Aliases;
        public Address* Addresses;
        public int Count;
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct Address
    {
        public fixed byte Bytes[16];
        public uint IsV6;
        public uint Scope;
    }
}
