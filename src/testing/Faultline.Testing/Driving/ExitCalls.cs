using System.Runtime.InteropServices;
using Faultline.Testing.Files;
using Faultline.Testing.Hosts;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Driving;

/// <summary>The runtime's calls that end a process. In the code of a host they concern that host alone.</summary>
/// <remarks>On Linux only. In the test's own code they end the real process.</remarks>
internal static unsafe class ExitCalls
{
    /// <summary>Takes them over, in this process.</summary>
    public static void Take()
    {
        if (!BlockingCalls.AreTaken) return;
        var functions = RuntimeFunctions.All;
        Interception.TryPut(functions.GetValueOrDefault("Environment_Exit"), (delegate* unmanaged<int, long>)&Exit);
        Interception.TryPut(
            functions.GetValueOrDefault("Environment_FailFast"), (delegate* unmanaged<nint, char*, long>)&FailFast);
    }

    [UnmanagedCallersOnly]
    private static long Exit(int code) => End(process =>
    {
        var (host, words) = (process.Host, $"it has ended with Environment.Exit({code})");
        if (code != 0)
        {
            host.Note(words);
            process.Simulation.Log.AddError(host.Name, $"{words}{Environment.NewLine}{Place.Here()}", null);
        }

        process.Simulation.End(process);
    });

    /// <summary>Broken assertions end here too, so the run fails as with an exception that nobody catches.</summary>
    [UnmanagedCallersOnly]
    private static long FailFast(nint caller, char* message)
    {
        var reason = new string(message);
        return End(process => process.Simulation.Fail(new SimulationFailedException(
            $"the code of {process.Host.Name} called Environment.FailFast: {reason}"
            + $"{Environment.NewLine}{Place.Here()}")));
    }

    private static long End(Action<HostProcess> end) => BlockingCalls.Do(end, static (me, end) =>
    {
        if (ProcessFiles.Current()?.Process is not { } process) return Interception.GoOn;
        end(process);

        // Neither call returns.
        while (true) BlockingCalls.Wait(me, Timeout.Infinite, static () => false);
    });
}
