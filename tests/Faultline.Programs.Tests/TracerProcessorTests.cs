using Faultline.Programs.Tracing;

namespace Faultline.Programs.Tests;

public sealed class TracerProcessorTests
{
    [Fact]
    public void Tracers_share_a_processor_only_when_none_is_free()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "programs run on Linux");

        // No machine has these processors, so no other test takes their places.
        int[] allowed = [Environment.ProcessId * 100 + 10_000, Environment.ProcessId * 100 + 10_001];

        using var first = new TracerProcessor(allowed);
        using var second = new TracerProcessor(allowed);
        using var third = new TracerProcessor(allowed);
        using var fourth = new TracerProcessor(allowed);

        Assert.Equal([.. allowed, .. allowed], new[] { first.Number, second.Number, third.Number, fourth.Number });
    }

    [Fact]
    public void A_processor_is_free_again_after_a_run()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "programs run on Linux");

        // A process that another test is just starting can hold a copy of the socket. So there are many tries, each with new processors.
        Assert.Contains(Enumerable.Range(1, 49), static attempt =>
        {
            var first = Environment.ProcessId * 100 + 10_000 + 2 * attempt;
            new TracerProcessor([first, first + 1]).Dispose();
            using var next = new TracerProcessor([first, first + 1]);
            return next.Number == first;
        });
    }
}
