using Faultline.Cli.Tests.Experiments;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Applications;

/// <summary>Three of <c>examples/applications</c>. Their shard builds the images.</summary>
[Slow]
public sealed class RealApplicationTests : IDisposable
{
    private const string Images = "/opt/faultline-images";

    private readonly Faultline _faultline = new();

    [Fact]
    public void Gitea_subtracts_a_star_twice_also_on_the_real_kernel()
    {
        const string race = "data.delete-api-v1-user-starred.race.same.delete-from-star";

        var result = Test("gitea", exitCode: 1, race);
        var real = Run("gitea", "confirm", $"out/{race}", "--tries", "1");

        Assert.Contains("`stars_count: -1`", $"{Assert.Single(result.Findings)["sentence"]}");
        Assert.StartsWith("SEEN", real.Output + real.Errors);
    }

    [Fact]
    public void WordPress_creates_a_user_twice_and_takes_two_edits_of_a_theme()
    {
        var result = Test(
            "wordpress", exitCode: 1, "data.post-wp-admin-user-new-php.race.same.insert-into-wp_users",
            "data.post-wp-admin-theme-editor-php.race.same.*");

        Assert.Contains("user-new.php", $"{Assert.Single(result.Findings)["sentence"]}");
        Assert.Contains(result.Experiments, static one => $"{one["outcome"]}" == "recovered");
    }

    [Fact]
    public void Miniflux_recovers_and_responds_to_a_raced_duplicate_with_500()
    {
        var result = Test("miniflux", exitCode: 1, "crash.db.3s", "data.post-category-save.*");

        Assert.Contains("at once get 500 and 200", $"{Assert.Single(result.Findings)["sentence"]}");
        Assert.Equal("recovered", $"{result["crash.db.3s"]["outcome"]}");
        Assert.True((bool)result.Json["dataChecked"]!);
    }

    public void Dispose() => _faultline.Dispose();

    private TestOutcome Test(string name, int exitCode, params string[] experiments)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists($"{Images}/{name}.tar"), $"the images of {name} are not built");
        var file = Path.Combine(Checkout.Root, "examples", "applications", name, "compose.yaml");
        File.Copy(file, _faultline.PathOf("compose.yaml"));

        var only = experiments.SelectMany(static experiment => new[] { "--only", experiment });
        return new TestOutcome(Run(name, ["test", "--json", "--out", "out", .. only]), exitCode);
    }

    private Outcome Run(string name, params string[] arguments) => _faultline.RunBehind(
        ["env", $"FAULTLINE_IMAGES={Images}/{name}.tar", $"XDG_CACHE_HOME={Images}/cache"], arguments);
}
