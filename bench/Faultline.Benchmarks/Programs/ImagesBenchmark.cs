using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Faultline.Benchmarks.Measuring;
using Faultline.Programs;
using Faultline.Workbench.Images;

namespace Faultline.Benchmarks.Programs;

/// <summary>
/// Compares the unpacking of an image with <c>tar</c>, and a seed in images with one of installed programs.
/// </summary>
internal static class ImagesBenchmark
{
    public const string Name = "images";

    private const int Rounds = 5, Hosts = 6;

    /// <summary>Programs, libraries and small files of this machine, as a small base image has them.</summary>
    private const string Listing = """
        { ls -d /bin /lib /lib64; find /usr/share/zoneinfo /usr/share/perl /usr/lib/python3* -maxdepth 3
          for p in /usr/bin/[a-e]* /usr/bin/sleep; do [ $(stat -Lc %s $p) -lt 2000000 ] && echo $p; done
          for l in $(ldd /usr/bin/sleep | grep -o '/[^ ]*'); do
            echo $(realpath $(dirname $l))/$(basename $l); realpath $l
          done
        } 2>/dev/null | sort -u | tar -cf layer.tar --no-recursion -T - 2>/dev/null; gzip -c layer.tar >layer.tgz
        """;

    public static bool Run()
    {
        var folder = Directory.CreateTempSubdirectory("faultline-images-").FullName;
        try
        {
            return Run(folder);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static bool Run(string folder)
    {
        Shell(folder, Listing);
        Pack(folder);
        Console.WriteLine($"""
            work:     one layer of {new FileInfo(folder + "/layer.tar").Length / 1_000_000} MB with gzip;
                      a seed starts `sleep` on {Hosts} hosts
            figures:  wall time; medians of {Rounds} rounds, in turns
            """);
        ContainerImage? image = null;
        var (ours, tar) = InTurns(
            round => image = new ImageStore { Cache = $"{folder}/cache{round}" }.Get("./oci", folder),
            round => Shell(folder, FormattableString.Invariant($"mkdir tar{round}; tar -xzf layer.tgz -C tar{round}")));
        var (inImages, installed) = InTurns(
            _ => Seed(image!.Exec(["sleep", "1"]) with { Mounts = [new Mount(MountKind.Volume, null, "/data")] }),
            _ => Seed(new ProgramOptions("sleep") { Arguments = ["1"], Folder = "/" }));
        var table = new Table("work", "images", "compared with");
        table.Add("unpacking", Seconds(ours), Seconds(tar) + " (tar)");
        table.Add("a seed", Seconds(inImages), Seconds(installed) + " (installed)");
        table.Print();
        Console.WriteLine();
        var requirements = new Requirements();
        requirements.Below("unpacking", 2, ours / tar, "times tar");
        requirements.Below("a seed", 1.5, inImages / installed, "times one of installed programs");
        requirements.Print();
        return requirements.AreMet;
    }

    private static void Seed(ProgramOptions program)
    {
        if (ProgramRunner.Run(new ProgramCluster { Clients = [.. Enumerable.Repeat(program, Hosts)] }).ExitCode != 0)
            throw new InvalidOperationException("sleep has failed");
    }

    private static (double First, double Second) InTurns(Action<int> first, Action<int> second)
    {
        var rounds =
            Enumerable.Range(0, Rounds).Select(round => (Time(() => first(round)), Time(() => second(round)))).ToList();
        return (Medians.Of(rounds.Select(static one => one.Item1)), Medians.Of(rounds.Select(static one => one.Item2)));
    }

    /// <summary>The processor time of traced programs reaches no parent, so only wall time has all of it.</summary>
    private static double Time(Action work) => Usage.From(work).WallSeconds;

    /// <summary>Makes an OCI folder of the layer.</summary>
    private static void Pack(string folder)
    {
        var blobs = Directory.CreateDirectory(folder + "/oci/blobs/sha256").FullName;
        static string Hash(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
        string Add(byte[] bytes)
        {
            File.WriteAllBytes($"{blobs}/{Hash(bytes)}", bytes);
            return $$"""{"digest":"sha256:{{Hash(bytes)}}"}""";
        }

        string AddText(string text) => Add(System.Text.Encoding.UTF8.GetBytes(text));
        var architecture = RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? "arm64" : "amd64";
        var layer = Hash(File.ReadAllBytes(folder + "/layer.tar"));
        var configuration = AddText(
            $$"""{"os":"linux","architecture":"{{architecture}}","rootfs":{"diff_ids":["sha256:{{layer}}"]} }""");
        var manifest =
            AddText($$"""{"config":{{configuration}},"layers":[{{Add(File.ReadAllBytes(folder + "/layer.tgz"))}}]}""");
        File.WriteAllText(folder + "/oci/index.json", $$"""{"manifests":[{{manifest}}]}""");
    }

    private static void Shell(string folder, string script)
    {
        using var shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", script]) { WorkingDirectory = folder })!;
        shell.WaitForExit();
    }

    private static string Seconds(double seconds) => seconds.ToString("0.000 s", CultureInfo.InvariantCulture);
}
