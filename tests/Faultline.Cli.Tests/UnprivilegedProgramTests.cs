using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>Programs that an ordinary user runs in the simulator.</summary>
public sealed class UnprivilegedProgramTests : IDisposable
{
    private readonly Faultline _faultline = new();

    /// <summary>In the sandbox of an ordinary user, root has no number, so the kernel cannot copy a folder of root for a change.</summary>
    [Fact, Slow]
    public void A_program_writes_below_a_folder_of_root()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        if (OperatingSystem.IsWindows()) return;
        File.SetUnixFileMode(_faultline.Folder, (UnixFileMode)0b111_111_111);
        Assert.SkipUnless(_faultline.RunWithoutPrivileges("doctor").ExitCode == 0, "an ordinary user cannot run programs here");

        var outcome = _faultline.RunWithoutPrivileges("run", "--", "sh", "-c", "echo one >here; echo two >/var/tmp/there; cat here /var/tmp/there");

        Assert.StartsWith("one\ntwo\n", outcome.Output, StringComparison.Ordinal);
        Assert.False(File.Exists(_faultline.PathOf("here")));
    }

    public void Dispose() => _faultline.Dispose();
}
