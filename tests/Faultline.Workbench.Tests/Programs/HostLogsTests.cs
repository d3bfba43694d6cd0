using Faultline.Model.Nodes;
using Faultline.Programs;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Tests.Programs;

public sealed class HostLogsTests
{
    [Theory]
    [InlineData("Bad file format reading the log")]
    [InlineData("the index is corrupted")]
    [InlineData("cannot open the log")]
    public void The_last_trouble_is_the_reason_and_not_an_earlier_warning(string trouble) =>
        Assert.Equal(trouble, HostLogs.ReasonIn($"WARNING a save may fail\n{trouble}\nbadge printed, goodbye"));

    [Theory]
    [InlineData("hello\nfaultline: any words", "")]
    [InlineData("cannot open the log\nfaultline: it has had an error", "cannot open the log")]
    [InlineData("faultline: any words\ngoodbye", "goodbye")]
    public void A_line_of_Faultline_is_no_reason(string output, string reason) =>
        Assert.Equal(reason, HostLogs.ReasonIn(output));

    [Theory]
    [InlineData(1, "cannot open the log")]
    [InlineData(2, "")]
    public void A_line_from_before_the_last_start_is_no_reason(int started, string reason)
    {
        var (logs, host) = (new HostLogs(null), NodeId.Node(1));
        logs.Add(host, TimeSpan.FromSeconds(1), "cannot open the log");

        var exit = new ProgramExit(host, 1, TimeSpan.FromSeconds(3)) { Started = TimeSpan.FromSeconds(started) };

        Assert.Equal(reason, logs.Reason(exit));
    }
}
