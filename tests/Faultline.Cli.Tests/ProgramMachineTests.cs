using System.Diagnostics;
using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>What the commands say about the machine on which programs run, and where it is unlike Linux.</summary>
[Slow]
public sealed class ProgramMachineTests : IDisposable
{
    private const string Refused = "sethostname fails with EPERM (hostname)";

    private readonly Faultline _faultline = new();

    public ProgramMachineTests() =>
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Fact]
    public void One_program_gets_its_processors_and_its_differences_are_named()
    {
        var outcome =
            _faultline.RunAlone("run", "--processors", "3", "--", "sh", "-c", "nproc; hostname x; hostname y");
        var json = _faultline.RunAlone("run", "--json", "--", "hostname", "x").Output;

        Assert.Equal("3\n", outcome.Output);
        Assert.Single(outcome.Errors.Split('\n'), $"unlike Linux: {Refused}");
        AssertNamed(JsonNode.Parse(json)!);
        _faultline.RunAlone("run", "--processors", "0", "--", "true").IsBadInput("--processors cannot be \"0\"");
    }

    [Fact]
    public void A_file_of_programs_has_them_on_the_screen_in_its_result_and_in_its_report()
    {
        var file = _faultline.Write("hosts.yaml", """
            nodes: { command: sh -c 'hostname x; echo up; sleep 100', ready: output up }
            clients: { command: sh -c 'test $(nproc) = 4', processors: 4 }
            check: none
            faults: none
            """);

        var screen = _faultline.Succeeds("run", file, "--out", "out");

        Assert.Contains(Refused, screen, StringComparison.Ordinal);
        Assert.Contains(Refused, File.ReadAllText(_faultline.PathOf("out", "report.html")), StringComparison.Ordinal);
        AssertNamed(JsonNode.Parse(File.ReadAllText(_faultline.PathOf("out", "run.json")))!["result"]!);
        _faultline.Succeeds("replay", "out");
    }

    [Fact]
    public void Maelstrom_names_them() => Assert.Contains(
        Refused,
        _faultline.Run("maelstrom", "test", "-w", "echo", "--bin", "hostname", "x", "--time-limit", "1").Output,
        StringComparison.Ordinal);

    [Fact]
    public void Programs_of_the_root_of_a_user_namespace_can_write()
    {
        string[] inside = ["/usr/bin/unshare", "-r"];
        Assert.SkipUnless(File.Exists(inside[0]), "unshare is not installed");
        using var probe = Process.Start(inside[0], ["-r", "true"]);
        probe.WaitForExit();
        Assert.SkipUnless(probe.ExitCode == 0, "this machine allows no user namespaces");

        Assert.Equal(0, _faultline.RunBehind(inside, "doctor").ExitCode);
        Assert.Equal(0, _faultline.RunBehind(inside, "run", "--", "touch", "new", "/var/tmp/new").ExitCode);
    }

    [Fact]
    public void The_doctor_says_no_where_proc_shows_other_processes()
    {
        string[] inside = ["/usr/bin/unshare", "-rpf", "sh", "-c", "\"$@\"; exit", "sh"];
        Assert.SkipUnless(File.Exists(inside[0]), "unshare is not installed");
        using var probe = Process.Start(inside[0], ["-rpf", "true"]);
        probe.WaitForExit();
        Assert.SkipUnless(probe.ExitCode == 0, "this machine allows no user namespaces");

        var doctor = _faultline.RunBehind(inside, "doctor");

        Assert.Equal(1, doctor.ExitCode);
        Assert.StartsWith("no: /proc shows another namespace", doctor.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _faultline.Dispose();

    private static void AssertNamed(JsonNode result) => Assert.Single(
        result["differences"]!.AsArray(),
        static one => one!.ToJsonString()
            == """{"program":"hostname","what":"sethostname","outcome":"fails with EPERM"}""");
}
