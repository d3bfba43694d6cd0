using System.Runtime.InteropServices;
using Faultline.Testing.Driving;
using static Faultline.Testing.Databases.Sqlite.SqliteFileCalls;

namespace Faultline.Testing.Databases.Sqlite;

/// <summary>SQLite's mutexes: a thread that waits for one lets other simulated threads continue, including the one that holds it.</summary>
/// <remarks>One simulated thread runs at a time, so that it needs no other protection.</remarks>
internal static unsafe class SqliteMutexes
{
    private const int FirstStatic = 2;
    private const int Statics = 16;

    private static readonly Mutex* Static = (Mutex*)NativeMemory.AllocZeroed(Statics, (nuint)sizeof(Mutex));

    /// <summary>The functions in the library's order: begin, end, create, free, enter, try, leave, and two that it may lack.</summary>
    /// <returns>Their address, which stays valid.</returns>
    public static nint* Functions()
    {
        var functions = (nint*)NativeMemory.AllocZeroed(9, (nuint)sizeof(nint));
        functions[0] = (nint)(delegate* unmanaged<int>)&Nothing;
        functions[1] = (nint)(delegate* unmanaged<int>)&Nothing;
        functions[2] = (nint)(delegate* unmanaged<int, Mutex*>)&Create;
        functions[3] = (nint)(delegate* unmanaged<Mutex*, void>)&Free;
        functions[4] = (nint)(delegate* unmanaged<Mutex*, void>)&Enter;
        functions[5] = (nint)(delegate* unmanaged<Mutex*, int>)&TryEnter;
        functions[6] = (nint)(delegate* unmanaged<Mutex*, void>)&Leave;
        return functions;
    }

    [UnmanagedCallersOnly]
    private static int Nothing() => Ok;

    [UnmanagedCallersOnly]
    private static Mutex* Create(int kind) =>
        kind < FirstStatic ? (Mutex*)NativeMemory.AllocZeroed((nuint)sizeof(Mutex)) : Static + (kind - FirstStatic);

    [UnmanagedCallersOnly]
    private static void Free(Mutex* mutex) => NativeMemory.Free(mutex);

    [UnmanagedCallersOnly]
    private static void Enter(Mutex* mutex)
    {
        if (mutex->TryEnter()) return;
        BlockingCalls.Do((nint)mutex, static (me, mutex) =>
            BlockingCalls.Wait(me, Timeout.Infinite, () => ((Mutex*)mutex)->TryEnter(), () => ((Mutex*)mutex)->Depth == 0) ? 1 : 0);
    }

    [UnmanagedCallersOnly]
    private static int TryEnter(Mutex* mutex) => mutex->TryEnter() ? Ok : Busy;

    [UnmanagedCallersOnly]
    private static void Leave(Mutex* mutex) => mutex->Depth--;

    private struct Mutex
    {
        public int Depth;
        private int _owner;

        public bool TryEnter()
        {
            var me = Environment.CurrentManagedThreadId;
            if (Depth > 0 && _owner != me) return false;
            _owner = me;
            Depth++;
            return true;
        }
    }
}
