using System.Diagnostics;
using Faultline.Cli.Tests.Compose;

namespace Faultline.Cli.Tests;

/// <summary>What <c>eng/release</c> has built. <c>.ci/release</c> runs that script, and then this test.</summary>
[Slow]
public sealed class ReleaseTests : IDisposable
{
    private readonly Faultline _faultline = new();

    [Fact(Explicit = true)]
    public void The_archive_and_the_deb_work_in_a_minimal_Debian()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can install Debian into a directory");
        Assert.SkipUnless(
            File.Exists(Path.Combine(Checkout.Root, "artifacts/release/SHA256SUMS")), "eng/release has not run");
        SampleImages.SkipIfMissing();
        var images = _faultline.PathOf("images.tar");
        SampleImages.SaveTickets(Path.Combine(Checkout.Root, "samples", "Tickets"), images);

        var outcome = Images.ImageRuns.Finish(Process.Start(
            new ProcessStartInfo(Path.Combine(Checkout.Root, "eng/check-release"), [images])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!);

        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Errors);
    }

    public void Dispose() => _faultline.Dispose();
}
