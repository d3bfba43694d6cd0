using Faultline.Model.Nodes;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Recovery;
using Faultline.Workbench.Experiments.Reporting;
using Faultline.Workbench.Judging;

namespace Faultline.Workbench.Tests.Experiments;

public sealed class RemediesTests
{
    [Theory]
    [InlineData(true, "a PID file")]
    [InlineData(false, "a timeout")]
    public void Only_a_service_that_has_restarted_can_fail_at_what_its_last_run_has_left(bool crashes, string words)
    {
        var crash = new CrashFault { Start = default, End = TimeSpan.FromSeconds(1), Nodes = [NodeId.Node(1)] };
        var plan = crashes ? new FaultPlan([crash]) : FaultPlan.Empty;
        var experiment = new Experiment(new DeadConnection(), "", "", new MatrixCell("", "", ""), plan);
        var finding = new Finding("db", Symptom.NotReady, "hangs");

        var remedy = Remedies.OfSymptom(new Diagnosis(finding, [experiment], "db", "db") { IsOwnFault = true });

        Assert.Contains(words, remedy);
    }
}
