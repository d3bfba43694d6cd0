using System.Diagnostics;
using System.Text;

namespace Faultline.Programs.Tests;

/// <summary>Makes programs of texts in C. A test is skipped where that or their simulation is not possible.</summary>
internal sealed class Compiler : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-code-").FullName;

    /// <summary>Runs a program, which must succeed.</summary>
    /// <returns>What it has written.</returns>
    public static string Run(string program, ulong seed = 1)
    {
        using var output = new MemoryStream();
        var cluster = new ProgramCluster { Clients = [new ProgramOptions(program)], Seed = seed, Output = written => output.Write(written.Content.Span) };
        Assert.Equal(0, ProgramRunner.Run(cluster, TestContext.Current.CancellationToken).ExitCode);
        return Encoding.UTF8.GetString(output.ToArray());
    }

    /// <summary>Runs a program on the real kernel. It must succeed.</summary>
    /// <returns>What it has written.</returns>
    public static string RunNatively(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
        return output;
    }

    /// <returns>The path of the program.</returns>
    public string Compile(string source, params string[] options)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/gcc"), "gcc is not installed");
        var program = Path.Combine(_folder, "program");
        File.WriteAllText(program + ".c", source);
        using var compiler = Process.Start("/usr/bin/gcc", ["-O1", "-pthread", "-o", program, program + ".c", .. options]);
        compiler.WaitForExit();
        Assert.Equal(0, compiler.ExitCode);
        return program;
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
