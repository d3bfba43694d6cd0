using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using Faultline.Jobs;
using Faultline.Testing.Driving;
using Faultline.Testing.Files;
using Faultline.Testing.Interposition;
using Faultline.Testing.Networks.Sockets;
using Faultline.Testing.Recording;
using Faultline.Testing.Searches;

namespace Faultline.Testing.Launching;

/// <summary>The program that runs a test's body, in a process of its own whose pool has one thread.</summary>
/// <remarks>
/// It reads orders line by line from its input, and writes results to its output, among the lines that the tested code prints. It ends with
/// its input, and so with its parent, however that one ended.
/// </remarks>
internal static class Child
{
    public static int Main(string[] arguments)
    {
        if (arguments is [JobHost.Argument, .. var words]) return ServiceFarm.Serve(SimulationBody.Parse(words));
        HashSeeds.Fix();
        ProcessClocks.Take();
        ProcessRandomness.Take();
        ObjectHashes.Take();
        ProcessUsage.Take();
        ProcessIds.Take();
        ProcessVariables.Take();
        Border.Guard();
        BlockingCalls.Take();
        ExitCalls.Take();
        SocketCalls.Take();
        PathCalls.Take();
        HostConsole.Take();
        if (arguments.Length != SimulationBody.Words)
        {
            Console.Error.WriteLine("do not start this program: it runs tests that call Simulation.CheckAsync");
            return 2;
        }

        if (RuntimeObjection.OfThisProcess() is { } objection)
        {
            Console.Error.WriteLine(objection);
            return 2;
        }

        // If the test's program has no list of its dependencies, they are in the same folder.
        AssemblyLoadContext.Default.Resolving += static (context, name) =>
        {
            var path = Path.Combine(AppContext.BaseDirectory, name.Name + ".dll");
            return File.Exists(path) ? context.LoadFromAssemblyPath(path) : null;
        };
        var place = SimulationBody.Parse(arguments);
        try
        {
            place.Find();
        }
        catch (Exception error) when (error is InvalidOperationException or IOException or TypeLoadException or BadImageFormatException)
        {
            Console.Error.WriteLine($"the body of the test cannot be found: {error.Message}");
            return 2;
        }

        using var output = Console.OpenStandardOutput();
        void Write(SeedResult result) => output.Write(Encoding.UTF8.GetBytes(result.ToLine() + "\n"));
        foreach (var line in Orders().GetConsumingEnumerable())
        {
            var order = RunOrder.Parse(line);
            if (order.Wait) WaitForDebugger();
            for (var seed = order.First; ; seed++)
            {
                SeedResult result;
                bool isAtRest;
                using (new HeldFinalizers())
                {
                    var body = place.Find();
                    result = SeedRun.Run(body, seed, order, Write);
                    if (result.Error is null && place.FindChange(body) is { } change)
                        result = result with { Error = change, Kind = change };
                    isAtRest = ThreadPool.PendingWorkItemCount == 0;
                }

                // If all code has come to rest, a failure leaves no more behind than a success.
                result = result with { IsLast = result.IsLast || !isAtRest || !HeldFinalizers.RunAll() };
                Write(result);
                if (result.IsLast) return 1;
                if (order.EndsWith(result)) break;
            }
        }

        return 0;
    }

    /// <summary>Reads the input beside the runs, so that its end is noticed in the midst of one.</summary>
    private static BlockingCollection<string> Orders()
    {
        var orders = new BlockingCollection<string>();
        var input = new StreamReader(Console.OpenStandardInput(), Encoding.UTF8);
        Console.SetIn(TextReader.Null);
        var reader = new Thread(() =>
        {
            while (input.ReadLine() is { } line) orders.Add(line);
            Environment.Exit(0);
        })
        {
            IsBackground = true,
            Name = "orders of the simulation's parent",
        };
        reader.Start();
        return orders;
    }

    private static void WaitForDebugger()
    {
        Console.WriteLine($"process {Environment.ProcessId} ({Assembly.GetExecutingAssembly().GetName().Name}) waits for a debugger");
        while (!Debugger.IsAttached) Thread.Sleep(100);
    }
}
