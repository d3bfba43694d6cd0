using System.Runtime.InteropServices;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Docker builds the Dockerfiles of this repository, on stand-ins for their base images.</summary>
[Slow]
public sealed class DockerBuildTests : IDisposable
{
    /// <summary>The stand-in has all packages of Debian already. It only unpacks those that are files.</summary>
    private const string AptGet = """
        #!/bin/sh -e
        for word; do case $word in *.deb) dpkg-deb -x "$word" / ;; esac; done
        """;

    private readonly ComposeProject _project = new();

    [Fact]
    public void The_sample_is_built_by_Docker_and_tested_with_its_images()
    {
        _project.Copy(Path.Combine(Checkout.Root, "samples", "Tickets"));
        Debian().Save(
            _project.Faultline.PathOf("images.tar"), SampleImages.Postgres(), SampleImages.Redis(),
            SampleImages.Nginx());

        var lines = DockerEngine.Run(_project, """
            dotnet "$FAULTLINE_BIN/faultline.dll" test --threads 1 --only crash.redis.3s || [ $? = 1 ]
            docker images --format '{{.Repository}}'
            """);

        Assert.Contains("tickets-worker", lines);
        Assert.Contains("worker has no restart policy", string.Join(' ', lines), StringComparison.Ordinal);
    }

    /// <summary>A release needs the network, so a script that packs this build takes the place of its script.</summary>
    [Fact]
    public void Faultline_runs_in_its_own_image_without_privileges()
    {
        var dotnet = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());
        var libraries = Directory.GetFiles(RuntimeEnvironment.GetRuntimeDirectory(), "libcoreclr.so");
        var sdk = new TestImage("mcr.microsoft.com/dotnet/sdk:10.0").WithShell("bash", "dpkg", "sed", "mkdir", "mv");
        Debian().Programs(["tini", "rm", "chmod", "dpkg-deb", "tar", "openssl", $"{dotnet}/dotnet", .. libraries])
            .Save(_project.Faultline.PathOf("images.tar"), sdk);
        _project.Write("source/Dockerfile", File.ReadAllText(Path.Combine(Checkout.Root, "Dockerfile")));
        _project.Write("source/eng/release", """
            [[ $1 =~ ^linux-(x64|arm64)$ ]] && cd /source && mkdir -p artifacts/release && mv *.deb artifacts/release
            """);
        _project.Write("deb/DEBIAN/control", "Package: faultline\nVersion: 0\nArchitecture: all\n");
        _project.Write("deb/usr/bin/faultline", $"#!/bin/sh\nexec {dotnet}/dotnet /build/faultline.dll \"$@\"\n");

        var lines = DockerEngine.Run(_project, $"""
            dpkg-deb --build deb source/faultline.deb >&2
            docker build --tag faultline source >&2
            for user in 0 65534; do
                docker run --rm --user $user -w /tmp -v {dotnet}:{dotnet}:ro -v "$FAULTLINE_BIN:/build:ro" faultline \
                    run -- python3 -c 'import time; time.sleep(1800); print("woke")'
            done
            """);

        Assert.Equal(2, lines.Count(static line => line == "woke"));
    }

    public void Dispose() => _project.Dispose();

    private static TestImage Debian()
    {
        DockerEngine.SkipIfMissing();
        SampleImages.SkipIfMissing();
        return SampleImages.Python("debian:12-slim").File("/usr/bin/apt-get", AptGet);
    }
}
