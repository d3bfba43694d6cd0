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
        int[] allowed = [Environment.ProcessId * 100 + 10_002, Environment.ProcessId * 100 + 10_003];
        new TracerProcessor(allowed).Dispose();

        // A process that another test is just starting holds a copy of the socket for a moment.
        Assert.True(SpinWait.SpinUntil(IsFirstFree, TimeSpan.FromMinutes(1)));

        bool IsFirstFree()
        {
            using var next = new TracerProcessor(allowed);
            return next.Number == allowed[0];
        }
    }
}
