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
}
