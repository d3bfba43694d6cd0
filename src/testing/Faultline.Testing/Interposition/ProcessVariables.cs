using System.Runtime.InteropServices;
using Faultline.Testing.Driving;

namespace Faultline.Testing.Interposition;

/// <summary>
/// The environment variables that simulated processes have changed. Each change holds in its owner's turns.
/// </summary>
/// <remarks>
/// The call that reads a variable cannot be taken over: the runtime uses it where no managed code may run. So the
/// changes are made at the beginning of each turn, and taken back at its end.
/// </remarks>
internal static unsafe class ProcessVariables
{
    /// <summary>The test's own values of the variables that are changed at the moment.</summary>
    private static readonly Dictionary<string, string?> Hidden = [];

    private static Dictionary<string, string?>? _shown;

    /// <summary>Takes over the call that changes a variable, in this process.</summary>
    public static void Take() => Interception.TryPut(
        RuntimeFunctions.All.GetValueOrDefault("SetEnvironmentVariableW"),
        (delegate* unmanaged<char*, char*, long>)&Set);

    /// <summary>
    /// Makes the changes of a process hold, and adds further ones to them; null for the test's own code.
    /// </summary>
    public static void Show(Dictionary<string, string?>? changes)
    {
        if (changes == _shown) return;
        _shown = null;
        foreach (var (name, value) in Hidden) Environment.SetEnvironmentVariable(name, value);
        Hidden.Clear();
        if (changes is null) return;
        foreach (var (name, value) in changes)
        {
            Hidden.Add(name, Environment.GetEnvironmentVariable(name));
            Environment.SetEnvironmentVariable(name, value);
        }

        _shown = changes;
    }

    [UnmanagedCallersOnly]
    private static long Set(char* name, char* value)
    {
        if (_shown is not { } changes || !Driver.IsHere) return Interception.GoOn;
        var (key, text) = (new string(name), value is null ? null : new string(value));
        var old = Environment.GetEnvironmentVariable(key);
        if (old == text) return Interception.GoOn;
        Hidden.TryAdd(key, old);
        changes[key] = text;
        return Interception.GoOn;
    }
}
