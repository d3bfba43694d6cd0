using System.Runtime.InteropServices;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Driving;

/// <summary>
/// Refuses processes of the machine, and writes to its files where a test wants that: in the calls that the runtime makes of the operating
/// system, which all classes end in.
/// </summary>
/// <remarks>On Linux only. The code gets a permission error, and the run fails.</remarks>
internal static unsafe class Border
{
    private const int PermissionDenied = 13;

    private static volatile Simulation? _simulation;

    public static bool IsGuarded { get; private set; }

    /// <summary>Guards it, in this process.</summary>
    public static void Guard()
    {
        if (IsGuarded || !NativeFunction.IsPossible) return;
        IsGuarded = Interception.Put("ForkAndExecProcess", (delegate* unmanaged<byte*, long>)&StartProcess);
    }

    /// <summary>Sets the simulation whose code may not use the real machine; null for none.</summary>
    public static void Watch(Simulation? simulation)
    {
        _simulation = simulation;
        ProcessIds.Show(simulation is null ? ProcessIds.Real : ProcessIds.Simulated);
    }

    /// <summary>Does work of the simulator's own: it may start processes, and its waits are real.</summary>
    public static void Cross(Action work)
    {
        var simulation = _simulation;
        _simulation = null;
        try
        {
            using (SimulatedThread.Current?.Enter())
            using (Leave()) work();
        }
        finally
        {
            _simulation = simulation;
        }
    }

    /// <summary>Lets the simulator wait for real processes, and see its real id, until the result is disposed.</summary>
    public static IDisposable Leave() => new Absence();

    [UnmanagedCallersOnly]
    private static long StartProcess(byte* file) => _simulation is not { Options.AllowProcesses: false } simulation
        ? Interception.GoOn
        : Deny(simulation, new RealProcessException(Marshal.PtrToStringUTF8((nint)file) ?? "", Place.Here()));

    /// <summary>Code is about to write, rename or delete a file of the machine.</summary>
    /// <returns>The answer of the call; <see cref="Interception.GoOn"/> if it may.</returns>
    public static long Write(string file)
    {
        if (_simulation is not { } simulation) return Interception.GoOn;
        var path = Path.GetFullPath(file);
        if (path.StartsWith("/dev/", StringComparison.Ordinal)) return Interception.GoOn;
        if (simulation.Options.OnlyTemporaryFiles && !path.StartsWith(Path.GetTempPath(), StringComparison.Ordinal))
            return Deny(simulation, new RealFileException(path, Place.Here()));
        simulation.RealFiles.Add(path);
        return Interception.GoOn;
    }

    private static long Deny(Simulation simulation, Exception error)
    {
        simulation.Fail(error);
        Marshal.SetLastSystemError(PermissionDenied);
        return -1;
    }

    private sealed class Absence : IDisposable
    {
        private readonly IDisposable _rest = Watchdog.Rest();
        private readonly int _id = Environment.ProcessId;

        public Absence() => ProcessIds.Show(ProcessIds.Real);

        public void Dispose()
        {
            ProcessIds.Show(_id);
            _rest.Dispose();
        }
    }
}
