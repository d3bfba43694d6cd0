namespace Faultline.Cli.Tests.Images;

/// <summary>Images from an engine and from a registry. Every name is of a registry on loopback.</summary>
[Slow]
public sealed class ImageSourceTests : IDisposable
{
    private readonly ImageRuns _runs = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void An_engine_is_asked_before_the_registry_and_saves_an_image_once()
    {
        using var registry = new TestRegistry();
        Saying("built").Save(_runs.Tool.PathOf("saved.tar"));
        _runs.Script(
            "podman",
                $"""
            case "$*" in
                "image inspect "*" {registry.Image}") echo 12ab;;
                "save 12ab") cat saved.tar && rm saved.tar;;
                *) exit 1;;
            esac
            """);
        _runs.Describe(registry.Image);

        Assert.Equal("built", _runs.Holds().Log);
        Assert.Equal("built", _runs.Holds().Log);
        Directory.Delete(_runs.Cache, recursive: true);
        IsRefused(_runs.Try(), "`podman save` has failed (cat: saved.tar");
    }

    [Fact]
    public void What_an_engine_saves_incompletely_is_pulled_by_its_digest()
    {
        using var registry = new TestRegistry();
        var local = Saying("local");
        var (blobs, manifest) = local.Pack();
        var layer = blobs.Keys.Except([manifest, local.Digest]).First();
        File.Delete($"{local.SaveFolder(_runs.Tool.PathOf("saved"))}/blobs/sha256/{layer[7..]}");
        _runs.Script("docker", $"case $1 in image) echo {manifest};; save) tar -cC saved .;; esac");
        _runs.Describe(registry.Image);
        registry.Push(Saying("other"));
        IsRefused(_runs.Try(), "is missing");

        registry.Push(local);
        registry.Push(Saying("newer"));

        Assert.Equal("local", _runs.Holds().Log);
    }

    [Fact]
    public void A_run_is_replayed_with_its_own_image_when_the_tag_has_moved()
    {
        using var registry = new TestRegistry { Login = Convert.ToBase64String("me:secret"u8) };
        registry.Push(Saying("old"));
        _runs.Describe(registry.Image);
        IsRefused(_runs.Try(), $"refuses it: check its name, build it, or run `docker login {registry.Host}`");
        _runs.Tool.Write("config.json", $$"""{"auths":{"{{registry.Host}}":{"auth":"{{registry.Login}}"} } }""");
        var first = _runs.Run("run", "test.yaml", "--out", "first");
        registry.Push(Saying("new"));
        Directory.Delete(_runs.Cache, recursive: true);
        _runs.Tool.Write("config.json", """{"credsStore":"test"}""");
        _runs.Script("docker-credential-test",
            $$"""[ "$1 $(cat)" = "get {{registry.Host}}" ] && echo '{"Username":"me","Secret":"secret"}'""");

        Assert.Equal("new", _runs.Holds().Log);
        var replay = _runs.Run("replay", "first/run.json");
        registry.Dispose();
        var offline = _runs.Try();

        Assert.Contains($"pulling {registry.Image}", first.Errors, StringComparison.Ordinal);
        Assert.Contains(
            Saying("old").Digest, File.ReadAllText(_runs.Tool.PathOf("first", "run.json")), StringComparison.Ordinal);
        Assert.True(replay.ExitCode == 0 && replay.Errors.Contains("the same run", StringComparison.Ordinal),
            replay.Output + replay.Errors);
        Assert.Contains($"pulling {registry.Host}/team/app@sha256:", replay.Errors, StringComparison.Ordinal);
        Assert.True(offline.ExitCode == 0
            && offline.Errors.Contains("is used as it was last pulled", StringComparison.Ordinal), offline.Errors);
    }

    [Fact]
    public void A_pull_is_tried_again_as_the_registry_asks_and_loads_each_layer_once()
    {
        using var registry = new TestRegistry { NamesDigests = false };
        var asked = new List<long>();
        registry.BeforeLayer = () => asked.Add(Environment.TickCount64);
        registry.Push(Saying("base"));
        foreach (var trouble in (string[])["429 Busy\r\nRetry-After: 2", "503 Down\r\nRetry-After: 0", "cut"])
            registry.Troubles.Enqueue(trouble);
        _runs.Describe(registry.Image);

        Assert.Equal("base", _runs.Holds().Log);
        registry.Push(Saying("more").Layer().File("/more", ""));
        Assert.Equal("more", _runs.Holds().Log);

        Assert.Equal(5, asked.Count);
        Assert.InRange(asked[1] - asked[0], 1_900, long.MaxValue);
    }

    [Fact]
    public void A_registry_that_stays_down_is_quoted_and_the_cache_still_works()
    {
        using var registry = new TestRegistry();
        registry.Push(Saying("whole"));
        for (var i = 0; i < 5; i++) registry.Troubles.Enqueue("503 Down\r\nRetry-After: 0");
        registry.Troubles.Enqueue("429 Busy\r\nRetry-After: 3600");
        _runs.Describe(registry.Image);

        IsRefused(_runs.Try(), "responds with 503 (log in) after 5 tries: try again later");
        IsRefused(_runs.Try(), "responds with 429 (log in): try again in 60 minutes");
        Assert.Equal("whole", _runs.Holds().Log);
    }

    [Fact]
    public void Podman_can_have_a_login_for_a_part_of_a_registry()
    {
        using var registry = new TestRegistry { Login = Convert.ToBase64String("me:secret"u8) };
        registry.Push(Saying("private"));
        Directory.CreateDirectory(_runs.Tool.PathOf("containers"));
        _runs.Tool.Write(
            "containers/auth.json", $$"""{"auths":{"{{registry.Host}}/team":{"auth":"{{registry.Login}}"} } }""");
        _runs.Describe(registry.Image);

        Assert.Equal("private", _runs.Holds().Log);
    }

    [Theory, MemberData(nameof(ImageHostTests.Sandboxes), MemberType = typeof(ImageHostTests))]
    public void Programs_do_not_see_that_images_share_a_layer(Setting setting)
    {
        static TestImage Base() => TestImage.With("sleep", "stat", "ln").File("/a", "old").File("/b", "").Set(
            "Cmd", "/bin/sh", "-c", "stat -c %h /a; read -r a </a; echo $a; echo new >/a; ln /b /c; stat -c %h /c");
        _runs.Setting = setting;
        _runs.Describe("image.tar");
        (string Log, string Hash) Run(TestImage image)
        {
            image.Save(_runs.Tool.PathOf("image.tar"));
            return _runs.Holds();
        }

        var alone = Run(Base());

        Assert.Equal("1\nold\n2", alone.Log);
        Assert.Equal(alone.Log, Run(Base().Layer().File("/more", "")).Log);
        Assert.Equal(alone, Run(Base()));
    }

    [Fact]
    public void A_registry_lacks_the_image_or_its_platform()
    {
        using var registry = new TestRegistry();
        _runs.Describe(registry.Image);

        IsRefused(_runs.Try(), $"{registry.Host} does not have it: check its name and tag, or build it");
        registry.Push(new TestImage { Architecture = "s390x" });
        IsRefused(_runs.Try(), "is for linux/riscv64, linux/s390x: build or pull it with --platform");
    }

    [Fact]
    public async Task One_process_waits_for_another_and_takes_over_when_that_is_killed()
    {
        using var registry = new TestRegistry();
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var (killed, layers) = (new TaskCompletionSource(), 0);
        registry.Push(Saying("whole").Layer().File("/second", ""));
        registry.BeforeLayer = () =>
        {
            if (Interlocked.Increment(ref layers) == 2 && asked.TrySetResult()) killed.Task.Wait();
        };
        _runs.Describe(registry.Image);
        using var first = _runs.Start("run", "test.yaml", "--out", "first");
        await Task.WhenAny(asked.Task, first.WaitForExitAsync(Cancellation));
        Assert.True(asked.Task.IsCompleted);
        var second = _runs.Start("run", "test.yaml", "--out", "second");
        string? line;
        do line = await second.StandardError.ReadLineAsync(Cancellation);
        while (line?.Contains("waiting for another", StringComparison.Ordinal) == false);

        first.Kill();
        killed.SetResult();

        Assert.Contains("waiting for another", line, StringComparison.Ordinal);
        Assert.Equal((0, 3), (ImageRuns.Finish(second).ExitCode, layers));
        Assert.Empty(Directory.GetDirectories(_runs.Cache + "/faultline/images", "*.unfinished"));
    }

    [Fact]
    public void A_full_disk_gets_a_sentence_and_has_its_room_back()
    {
        const string twice = """
            mount -t tmpfs -o size=6m none cache || exit 77
            "$@"; echo $?; mv small.tar image.tar; "$@" >&2; echo $?
            """;
        string[] small = ["unshare", "-rm", "sh", "-c", twice, "sh"];
        Directory.CreateDirectory(_runs.Cache);
        Saying("large").File("/large", new byte[8 << 20]).Save(_runs.Tool.PathOf("image.tar"));
        Saying("small").Save(_runs.Tool.PathOf("small.tar"));
        _runs.Describe("image.tar");

        var outcome = ImageRuns.Finish(_runs.Start(small, ["run", "test.yaml"]));

        Assert.SkipWhen(outcome.ExitCode != 0, "no disk can be mounted here");
        Assert.True(outcome.Output == "2\n0\n", outcome.Output + outcome.Errors);
        Assert.Contains($"image.tar does not fit on the disk of {_runs.Cache}/faultline/images: make room",
            outcome.Errors, StringComparison.Ordinal);
    }

    public void Dispose() => _runs.Dispose();

    private static TestImage Saying(string word) => TestImage.With("sleep").Set("Cmd", "/bin/sh", "-c", $"echo {word}");

    /// <summary>Notes about the progress come before the sentence.</summary>
    private static void IsRefused(Outcome outcome, string words) =>
        (outcome with
        {
            Errors = string.Join('\n',
            outcome.Errors.Split('\n').Where(static line => !line.StartsWith("note: ", StringComparison.Ordinal)))
        })
        .IsBadInput(words);
}
