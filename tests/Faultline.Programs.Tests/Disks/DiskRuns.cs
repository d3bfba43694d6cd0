using System.Text;
using Faultline.Model.Nodes;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests.Disks;

/// <summary>Runs one node under faults of its disk.</summary>
internal static class DiskRuns
{
    public static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    public static readonly NodeId[] Struck = [NodeId.Node(1)];

    /// <summary>Gets a file of this folder.</summary>
    public static string PathOf(string name) => Path.Combine(AppContext.BaseDirectory, "Disks", name);

    /// <summary>Gets power losses at equal intervals, each of which waits for a change on the disk or for a sync.</summary>
    public static IEnumerable<PowerLossFault> Aimed(int count, TimeSpan interval, TimeSpan calm = default) =>
        Enumerable.Range(0, count).Select(number => new PowerLossFault
        {
            Start = calm + ((number + 0.5) * interval),
            End = calm + ((number + 1) * interval),
            Nodes = Struck,
            AtWrite = true,
        });

    /// <returns>The result, and the lines of the standard output.</returns>
    public static (ProgramResult Result, string[] Lines) Run(
        ProgramOptions node, DiskModel model, IEnumerable<Fault> faults, ulong seed = 1, ProgramOptions? client = null)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        using var output = new MemoryStream();
        var log = TestContext.Current.TestOutputHelper;
        var plan = new FaultPlan([.. faults]);
        var result = ProgramRunner.Run(new ProgramCluster
        {
            Nodes = [node],
            Clients = client is null ? [] : [client],
            Seed = seed,
            Plan = plan,
            Limit = plan.HealedAt + ((client is null ? 0.05 : 5) * Second),
            DiskModel = model,
            Output = written =>
            {
                if (!written.IsError) output.Write(written.Content.Span);
                else log?.Write(Encoding.UTF8.GetString(written.Content.Span));
            },
        }, TestContext.Current.CancellationToken);
        return (result, Encoding.UTF8.GetString(output.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Gets the first line "found N" with less than the line "stored N" before it; null if there is none.</summary>
    public static string? FirstLoss(IEnumerable<string> lines)
    {
        var stored = 0;
        foreach (var words in lines.Select(static line => line.Split(' ')).Where(static words => words[0] is "found" or "stored"))
        {
            var number = int.Parse(words[1], System.Globalization.CultureInfo.InvariantCulture);
            if (words[0] == "stored") stored = number;
            else if (number < stored) return number < 0 ? "damaged" : "lost";
        }

        return null;
    }
}
