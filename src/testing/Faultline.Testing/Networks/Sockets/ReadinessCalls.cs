using System.Runtime.InteropServices;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>
/// The calls that report which sockets are ready: to code that asks, and to the framework's thread that resumes async code.
/// </summary>
/// <remarks>That thread is a simulated one, which runs before all others whenever there is something to tell.</remarks>
internal static unsafe class ReadinessCalls
{
    private const int Read = 1;
    private const int Write = 2;
    private const int ReadEnd = 4;
    private const int End = 8;
    private const int Error = 16;
    private const int PollIn = 1;
    private const int PollOut = 4;
    private const int PollError = 8;

    /// <summary>Takes them over.</summary>
    public static bool TryTake() =>
        Interception.Put("Poll", (delegate* unmanaged<Polled*, int, int, int*, long>)&Poll)
        & Interception.Put("TryChangeSocketEventRegistration", (delegate* unmanaged<nint, nint, int, int, nint, long>)&Watch)
        & Interception.Put("WaitForSocketEvents", (delegate* unmanaged<nint, Ready*, int*, long>)&Wait);

    [UnmanagedCallersOnly]
    private static long Poll(Polled* polled, int count, int milliseconds, int* triggered)
    {
        if (count == 0 || SocketTable.Find(polled->Number) is null) return Interception.GoOn;
        return BlockingCalls.Do((Polled: (nint)polled, count, milliseconds, Triggered: (nint)triggered), static (me, call) =>
        {
            int Count()
            {
                var found = 0;
                foreach (ref var one in new Span<Polled>((void*)call.Polled, call.count))
                    if (one.Look())
                        found++;
                return found;
            }

            if (call.milliseconds != 0) BlockingCalls.Wait(me, call.milliseconds, () => Count() > 0);
            *(int*)call.Triggered = Count();
            return 0;
        });
    }

    [UnmanagedCallersOnly]
    private static long Watch(nint port, nint number, int events, int newEvents, nint data)
    {
        if (SocketTable.Find(number) is not { } socket) return Interception.GoOn;
        socket.Watch = newEvents == 0 ? null : data;
        SocketTable.Change(socket);
        return 0;
    }

    [UnmanagedCallersOnly]
    private static long Wait(nint port, Ready* ready, int* count) => BlockingCalls.Do(
        (Ready: (nint)ready, Count: (nint)count), static (me, call) =>
        {
            BlockingCalls.Wait(me, Timeout.Infinite, static () => SocketTable.HasChanged);
            var target = new Span<Ready>((void*)call.Ready, *(int*)call.Count);
            var told = 0;
            while (told < target.Length && SocketTable.TakeChanged() is { } socket)
            {
                var events = (socket.IsReadable ? Read : 0) | (socket.IsWritable ? Write : 0) | (socket.IsEnded ? Read | ReadEnd : 0)
                    | (socket.IsBroken ? Read | Write | End | Error : 0);
                if (events != 0 && socket.Watch is { } data) target[told++] = new Ready { Data = data, Events = events };
            }

            *(int*)call.Count = told;
            return 0;
        });

    /// <summary>A ready socket in the form that the framework expects.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Ready
    {
        public nint Data;
        public int Events;
        private readonly int _padding;
    }

    /// <summary>A socket that code asks for.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Polled
    {
        public int Number;
        public short Asked;
        public short Found;

        /// <summary>Looks whether it is ready.</summary>
        public bool Look()
        {
            if (SocketTable.Find(Number) is not { } socket) return false;
            Found = (short)((socket.IsReadable ? PollIn : 0) | (socket.IsWritable ? PollOut : 0));
            Found = (short)((Found & Asked) | (socket.IsBroken ? PollError : 0));
            return Found != 0;
        }
    }
}
