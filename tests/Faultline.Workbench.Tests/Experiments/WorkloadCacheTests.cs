using System.Runtime.Versioning;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Caching;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Tests.Programs;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Tests.Experiments;

[SupportedOSPlatform("linux")]
public sealed class WorkloadCacheTests : IDisposable
{
    private readonly ClusterFile _file = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-cache-").FullName;

    private WorkloadCache Cache => new(Path.Combine(_folder, "workloads"));

    private string[] Files => Directory.GetFiles(Path.Combine(_folder, "workloads"));

    [Fact]
    public void Only_its_user_can_read_a_file_and_a_damaged_one_is_none()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "programs run only on Linux");
        Cache.Add("a", WorkloadOf("GET http://app/"));

        Assert.Equal("GET http://app/", Cache.Find("a")?.Text);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Assert.Single(Files)));
        Assert.All((string[])[File.ReadAllText(Files[0])[..^9], "{}", """{"Text":null}""", ""], damaged =>
        {
            File.WriteAllText(Files[0], damaged);
            Assert.Null(Cache.Find("a"));
        });
    }

    [Fact]
    public void Beyond_its_limit_the_file_goes_that_was_not_used_for_longest()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "programs run only on Linux");
        var cache = new WorkloadCache(Path.Combine(_folder, "workloads")) { MaxBytes = 2_500 };
        var workload = WorkloadOf(new string('x', 1_000));
        cache.Add("used", workload);
        cache.Add("unused", workload);
        Array.ForEach(Files, static file => File.SetLastWriteTimeUtc(file, DateTime.UnixEpoch));

        cache.Find("used");
        cache.Add("new", workload);

        Assert.Equal(["new", "used"], Files.Select(Path.GetFileNameWithoutExtension).Order());
    }

    [Fact]
    public void A_workload_with_a_server_error_is_found_again()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "programs run only on Linux");
        SavedError error = new("app POST /a", "`POST /a` gets 500");

        Cache.Add("a", new CachedWorkload("", new SavedReach([], [], default, [error], [])));

        Assert.Equal([error], Cache.Find("a")?.Reach.ServerErrors);
    }

    [Fact]
    public void A_directory_that_cannot_be_made_is_no_error()
    {
        File.WriteAllText(Path.Combine(_folder, "workloads"), "");

        Cache.Add("a", WorkloadOf(""));

        Assert.Null(Cache.Find("a"));
    }

    [Fact, Slow]
    public void A_kept_workload_gives_the_same_hashes_until_a_file_changes()
    {
        ProgramStore.SkipWhereImpossible();
        var script = Path.Combine(Checkout.Root, "tests/Faultline.Workbench.Tests/Requests/planned.py");
        _file.Write("planned.py", File.ReadAllText(script));
        var path = _file.Write("project.yaml", """
            nodes:
              - { name: app, command: /usr/bin/python3 -B planned.py, restart: always }
              - { name: redis, dependency: true, command: redis-server --protected-mode no }
            """);

        var fresh = Describe(Prepare(path));
        var text = File.ReadAllText(Assert.Single(Files));
        File.WriteAllText(Files[0], text.Replace("\"Gaps\":[", "\"Gaps\":[\"kept\",").Replace(",]", "]"));
        var kept = Prepare(path);
        _file.Write("loaded-by-a-request.py", "");

        Assert.True(kept.Plan!.Used.Project.Reach!.Gaps.Remove("kept"));
        Assert.Equal(fresh, Describe(kept));
        Assert.DoesNotContain("kept", Prepare(path).Plan!.Used.Project.Reach!.Gaps);
    }

    public void Dispose()
    {
        _file.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private static CachedWorkload WorkloadOf(string text) => new(text, new SavedReach([], [], default, [], []));

    private static List<string> Describe(ProjectTest test)
    {
        test.Run();
        Assert.NotEmpty(test.Report.Findings);
        return
        [
            .. test.Report.Experiments.Select(static result => $"{result.Name} {result.Outcome} {result.TraceHash}"),
            .. test.Report.Writes.Operations.Select(static write => $"{write.Name} {write.Reason}"),
        ];
    }

    private ProjectTest Prepare(string path) =>
        ProjectTest.Prepare(ProgramSystem.Read(path, probes: new()).Scenario.Settings, new TestOptions
        {
            Checks = TestChecks.Data,
            Only = ["data.patch-orders.race.other-fields.*"],
            Threads = 1,
            Cache = Cache,
            Cancellation = TestContext.Current.CancellationToken,
        });
}
