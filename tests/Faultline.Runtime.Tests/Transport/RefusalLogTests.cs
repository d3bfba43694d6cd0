using System.Net;
using Faultline.Runtime.Transport;

namespace Faultline.Runtime.Tests.Transport;

public sealed class RefusalLogTests
{
    [Fact, Slow]
    public async Task Strangers_have_a_few_lines_and_a_sum()
    {
        var log = new ListLog();
        var refusals = new RefusalLog(log, TimeSpan.FromSeconds(2));

        for (var port = 1; port <= 1000; port++) refusals.Add(new IPEndPoint(IPAddress.Loopback, port), "unknown");

        await log.SaysAsync("refused 990 more connections");
        Assert.Equal(10, log.Lines.Count(static line => line.StartsWith("refused a connection from 127.0.0.1:", StringComparison.Ordinal)));
        refusals.Add(null, "unknown");
        await log.SaysAsync("refused a connection from somebody: unknown");
    }
}
