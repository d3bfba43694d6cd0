using System.Diagnostics;
using Faultline.Programs.Code;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Tests.Code;

/// <summary>The machine code that the tracer puts into programs is embedded, so that builds need no GCC.</summary>
public sealed class EmbeddedCodeTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("faultline-code-");

    /// <summary>Another version of GCC chooses other instructions.</summary>
    [Theory, Slow]
    [InlineData("x86_64", "Code/GoShortcuts.s", "")]
    [InlineData(
        "x86_64", "Tracing/ClockFunctions.c",
        "-Os -fno-stack-protector -fcf-protection=none -fno-asynchronous-unwind-tables -mno-red-zone")]
    [InlineData("aarch64", "Tracing/ClockFunctions.c", "-Os -fno-stack-protector -mbranch-protection=none")]
    public void Each_blob_is_what_its_source_compiles_to(string processor, string source, string options)
    {
        var tools = $"/usr/bin/{processor}-linux-gnu-";
        Assert.SkipUnless(File.Exists(tools + "gcc-12"), $"{tools}gcc-12 is not installed");
        var embedded = source.EndsWith(".s", StringComparison.Ordinal) ? GoShortcuts.Code
            : processor == "x86_64" ? new X64Processor().ClockFunctions
            : new Arm64Processor().ClockFunctions;

        var path = Path.Combine(Checkout.Root, "src/core/Faultline.Programs", source);
        Run(tools + "gcc-12", $"{options} -c -o code.o \"{path}\"");
        Run(tools + "objcopy", "-O binary -j .text code.o code");

        var built = File.ReadAllBytes(Path.Combine(_directory.FullName, "code"));
        Assert.True(built.SequenceEqual(embedded), $"{source} now compiles to {Convert.ToBase64String(built)}");
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private void Run(string tool, string arguments)
    {
        var start = new ProcessStartInfo(tool, arguments) { WorkingDirectory = _directory.FullName };
        using var process = Process.Start(start)!;
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }
}
