using System.Text;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests.Processes;

/// <summary>Runs one program, however it ends.</summary>
internal static class Simulated
{
    public static (ProgramResult Result, string Output) Run(
        ProgramOptions program, ulong seed = 1, params Fault[] faults)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var output = new StringBuilder();
        var cluster = new ProgramCluster
        {
            Clients = [program],
            Seed = seed,
            Plan = new FaultPlan(faults),
            Limit = TimeSpan.FromHours(2),
            Output = written => output.Append(Encoding.UTF8.GetString(written.Content.Span)),
        };
        return (ProgramRunner.Run(cluster, TestContext.Current.CancellationToken), output.ToString());
    }

    public static ProgramOptions Python(string script) => new("python3") { Arguments = ["-Sc", script], Folder = "/" };
}
