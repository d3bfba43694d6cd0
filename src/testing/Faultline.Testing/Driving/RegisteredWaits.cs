using System.Reflection;
using Faultline.Testing.Hosts;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Testing.Driving;

/// <summary>Ends the waits of <c>ThreadPool.RegisterWaitForSingleObject</c> in virtual time, and in the turn of who began them.</summary>
/// <remarks>
/// The pool keeps them in tables, each with a thread that waits for its handles. These threads never run: whenever the code has come to
/// rest, the tables are read here. This depends on the internals of the runtime (PortableThreadPool of .NET 10).
/// </remarks>
/// <param name="turns">The owners of the code.</param>
internal sealed class RegisteredWaits(HostTurns turns)
{
    /// <summary>The type of a table.</summary>
    public const string Table = "System.Threading.PortableThreadPool+WaitThread";

    private const BindingFlags Inside = BindingFlags.Instance | BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public;

    private static readonly Lazy<Insides?> Runtime = new(Insides.Find);

    private readonly List<object> _tables = [];
    private readonly List<Wait> _waits = [];

    /// <summary>Whether the runtime keeps them as is expected.</summary>
    public static bool AreKnown => Runtime.Value is not null;

    /// <summary>Takes a new table, whose thread must not run.</summary>
    public void Take(object table) => _tables.Add(table);

    /// <summary>Makes the pool forget the tables, so that the next run begins without any.</summary>
    public void Finish()
    {
        if (_tables.Count > 0) Runtime.Value!.Tables.SetValue(Runtime.Value.Pool.GetValue(null), null);
    }

    /// <summary>Notices waits that the code has begun or cancelled, or else ends one that is signalled or has timed out.</summary>
    /// <returns>Whether anything has changed.</returns>
    public bool Look()
    {
        if (_tables.Count == 0) return false;
        if (Update()) return true;
        if (_waits.Find(wait => HostTurns.IsAlive(wait.Turn) && (wait.IsTimedOut || wait.WaitOne(0))) is not { } over) return false;
        End(over);
        return true;
    }

    private bool Update()
    {
        var insides = Runtime.Value!;
        RegisteredWaitHandle[] registered =
        [
            .. _tables.SelectMany(table =>
            {
                var count = (int)insides.RemoveCancelled.Invoke(table, null)!;
                return ((RegisteredWaitHandle[])insides.Waits.GetValue(table)!).Take(count);
            }),
        ];
        var cancelled = _waits.FindAll(wait => !registered.Contains(wait.Registration));
        foreach (var wait in cancelled)
        {
            wait.Alarm?.Dispose();
            _waits.Remove(wait);
        }

        var begun = Array.FindAll(registered, one => !_waits.Exists(wait => wait.Registration == one));
        foreach (var one in begun) _waits.Add(SetAlarm(new Wait(one, turns.Turn, (SafeWaitHandle)insides.Handle.GetValue(one)!)));
        return cancelled.Count + begun.Length > 0;
    }

    private void End(Wait wait)
    {
        var insides = Runtime.Value!;
        turns.Turn = wait.Turn;
        var callback = insides.Callback.CreateDelegate<Action<bool>>(wait.Registration);
        ThreadPool.UnsafeQueueUserWorkItem(callback, wait.IsTimedOut, preferLocal: false);
        insides.CountCallback.Invoke(wait.Registration, null);
        wait.Alarm?.Dispose();
        if ((bool)insides.Repeats.GetValue(wait.Registration)!) SetAlarm(wait);
        else insides.Cancel.Invoke(insides.TableOf.GetValue(wait.Registration), [wait.Registration, false]);
    }

    private Wait SetAlarm(Wait wait)
    {
        var milliseconds = (int)Runtime.Value!.Timeout.GetValue(wait.Registration)!;
        wait.IsTimedOut = false;
        if (milliseconds != Timeout.Infinite)
            wait.Alarm = turns.SetAlarm(TimeSpan.FromMilliseconds(milliseconds), () => wait.IsTimedOut = true);
        return wait;
    }

    /// <summary>A registered wait. The handle stays the code's own, so this is never disposed.</summary>
    private sealed class Wait : WaitHandle
    {
        public Wait(RegisteredWaitHandle registration, HostProcess? turn, SafeWaitHandle handle) =>
            (Registration, Turn, SafeWaitHandle) = (registration, turn, handle);

        public RegisteredWaitHandle Registration { get; }

        public HostProcess? Turn { get; }

        public IDisposable? Alarm { get; set; }

        public bool IsTimedOut { get; set; }
    }

    private sealed record Insides(
        FieldInfo Pool, FieldInfo Tables, FieldInfo Waits, MethodInfo RemoveCancelled, MethodInfo Cancel, PropertyInfo TableOf,
        PropertyInfo Handle, PropertyInfo Timeout, PropertyInfo Repeats, MethodInfo CountCallback, MethodInfo Callback)
    {
        public static Insides? Find()
        {
            var wait = typeof(RegisteredWaitHandle);
            return wait.Assembly.GetType(Table) is { DeclaringType: { } pool } table
                && pool.GetField("ThreadPoolInstance", Inside) is { } instance
                && pool.GetField("_waitThreadsHead", Inside) is { } tables
                && table.GetField("_registeredWaits", Inside) is { } waits
                && table.GetMethod("ProcessRemovals", Inside) is { } remove
                && table.GetMethod("UnregisterWait", Inside, [wait, typeof(bool)]) is { } cancel
                && wait.GetProperty("WaitThread", Inside) is { } tableOf
                && wait.GetProperty("Handle", Inside) is { } handle
                && wait.GetProperty("TimeoutDurationMs", Inside) is { } timeout
                && wait.GetProperty("Repeating", Inside) is { } repeats
                && wait.GetMethod("RequestCallback", Inside) is { } count
                && wait.GetMethod("PerformCallback", Inside) is { } callback
                ? new Insides(instance, tables, waits, remove, cancel, tableOf, handle, timeout, repeats, count, callback)
                : null;
        }
    }
}
