using System.Runtime.InteropServices;
using Faultline.Testing.Databases;
using Faultline.Testing.Driving;
using Faultline.Testing.Files;
using Faultline.Testing.Interposition;
using Faultline.Testing.Networks.Sockets;
using Faultline.Testing.Programs;
using Faultline.Testing.Recording;
using Faultline.Testing.Searches;

namespace Faultline.Testing.Launching;

/// <summary>Runs a body with one seed, in this process.</summary>
internal static class SeedRun
{
    /// <summary>The start of the exception message that makes xunit v3 skip a test.</summary>
    private const string Skip = "$XunitDynamicSkip$";

    private static bool HasRealClocks => !ProcessClocks.AreVirtual || !ProcessRandomness.IsSeeded || !SocketCalls.AreTaken;

    public static SeedResult Run(Func<Simulation, Task> body, ulong seed, RunOrder order, Action<SeedResult>? tell)
    {
        var log = order is { Trace: false, Log: null, Expected: null }
            ? null
            : new EventLog(order.Trace ? HostConsole.Plain.WriteLine : null);
        var features = order.Searches ? SearchedRun.Observe() : null;
        var simulation = new Simulation(new Launch(seed)
        {
            Features = features,
            Plan = order.Plan is { } plan ? PlanWords.Parse(plan) : null,
            KeepsFingerprints = order.Keep is not null,
            Expected = order.Expected is { } path ? MemoryMarshal.Cast<byte, ushort>(File.ReadAllBytes(path)).ToArray() : null,
            Log = log,
            WatchesSeed = order.SkipsEqualSeeds,
            IsInline = tell is null,
            Begun = tell is not null && order.TellsPlan ? begun => tell(Beginning(begun, seed)) : null,
        });
        log?.Of(simulation);
        using var watch = order.WatchesWork ? new WorkWatch() : null;
        watch?.Watch(simulation.Driver);
        if (tell is not null) Watch(simulation);
        HostBuilds.Watch(simulation);
        HostConsole.Watch(simulation);
        DatabaseClients.Begin(simulation);
        var run = simulation.RunAsync(body);
#pragma warning disable CA1031 // Whatever a body throws is what its test is told.
        Exception? error = null;
        try
        {
            using var watchdog = tell is null ? null : Watch(simulation, seed, tell);

            // This is the main thread, and not the pool's.
            run.GetAwaiter().GetResult();
        }
        catch (Exception thrown)
        {
            error = thrown;
        }
#pragma warning restore CA1031
        var usesSeed = SeedUse.End();
        simulation.EndPrograms();
        Watch(null);
        HostBuilds.Watch(null);
        HostConsole.Watch(null);
        DatabaseClients.Begin(null);

        if (error?.Message.StartsWith(Skip, StringComparison.Ordinal) == true)
            return new SeedResult(seed, simulation.Hash, error.Message) { Kind = Skip, IsSkip = true };
        if (order.Log is { } file && log is not null) File.WriteAllLines(file, log.Lines());
        if (order.HostLog is { } lines) File.WriteAllLines(lines, simulation.Log.Lines);
        if (order.Recording is { } recording && log is not null && simulation.HasBegun)
        {
            RunRecording.Create(simulation, log).Write(recording);
        }

        // What a run does outside the simulation can differ without the seed.
        var standsForOthers = !usesSeed && !HasRealClocks && simulation is { RealFiles.Count: 0, Options.AllowProcesses: false };
        if (!simulation.HasBegun)
            return new SeedResult(seed, 0, Of(error)) { Kind = KindOf(error), Outside = watch?.Places, StandsForOthers = standsForOthers };
        simulation.NoteFiles();
        var (world, trace) = (simulation.World, simulation.World.Trace);
        if (order.Keep is { } keep) File.WriteAllBytes(keep, MemoryMarshal.AsBytes(trace.Fingerprints));
        long? parts = trace.DivergedAt >= 0 ? trace.DivergedAt : null;
        return Of(simulation, seed, error) with
        {
            Searched = features is null ? null : SearchedRun.Create(simulation, features),
            Outside = watch?.Places,
            StandsForOthers = standsForOthers,
            DivergedAt = parts,
            Shown = parts is { } number ? Show(log!, number, simulation) : [],
        };
    }

    /// <summary>Sets the simulation that nothing may leave; null for none.</summary>
    private static void Watch(Simulation? simulation)
    {
        RealNetwork.Watch(simulation, listens: !SocketCalls.AreTaken);
        Border.Watch(simulation);
        SocketTable.Begin(simulation);
        FileTable.Begin();
        ProcessVariables.Show(null);
    }

    private static Watchdog Watch(Simulation simulation, ulong seed, Action<SeedResult> tell)
    {
        SeedResult Of(Exception found) =>
            new(seed, 0, ErrorWords.Of(found)) { Kind = ErrorWords.KindOf(found), Time = simulation.Now, IsStuck = true };
        return new Watchdog(
            simulation.Driver, simulation.Fail,
            found => tell(Of(found) with { IsBeginning = true }),
            found =>
            {
                // The thread cannot be resumed, but its process can be ended.
                tell(Of(found) with { IsLast = true });
                Environment.Exit(1);
            });
    }

    private static SeedResult Of(Simulation simulation, ulong seed, Exception? error) => new(seed, simulation.Hash, Of(error))
    {
        Kind = KindOf(error),
        Message = MessageOf(error),
        Work = simulation.Work,
        IsStuck = simulation.Driver.IsStuck,

        // A thread that still lives may be one of many that a library starts once in a process.
        IsLast = simulation.Driver.Relay is { HasOwn: true } || simulation.Options.ProcessPerSeed,
        HasRealClocks = HasRealClocks,
        HasFaults = simulation.AsksForFaults
            ? simulation.Plan.Faults.Any(fault => fault.Start <= simulation.Now)
            : null,
        Faults = [.. simulation.ToStruckKinds()],
        Notes = simulation.Notes,
        Time = simulation.Now,
        RealFiles = simulation.RealFiles,
        Errors = error is null ? [] : simulation.Log.Errors,
        Struck = error is null ? [] : [.. simulation.ToOwnFaults()],
        DiskLosses = error is null ? [] : [.. simulation.ToDiskLosses()],
    };

    private static SeedResult Beginning(Simulation simulation, ulong seed) => new(seed, simulation.Hash, Error: null)
    {
        IsBeginning = true,
        Plan = PlanWords.Json(simulation.Plan),
        Hosts = [.. simulation.Hosts.Where(static host => !host.Id.IsClient).Select(static host => host.Name)],
        Clients = [.. simulation.Hosts.Where(static host => host.Id.IsClient).Reverse().Select(static host => host.Name)],
    };

    private static IReadOnlyList<string> Show(EventLog log, long number, Simulation simulation)
    {
        var lines = log.LinesOf(number);
        if (lines.Count > 0) return lines;

        return [EventLog.Line(simulation.World.DivergedAt, simulation.WithNames(simulation.World.Divergence!))];
    }

    private static string? Of(Exception? error) => error is null ? null : ErrorWords.Of(error);

    private static string? MessageOf(Exception? error) => error is null ? null : ErrorWords.MessageOf(error);

    private static string? KindOf(Exception? error) => error is null ? null : ErrorWords.KindOf(error);
}
