namespace Faultline.Programs.Tests.Processes;

/// <summary>The cases in the C files beside this one. The real kernel must agree with each.</summary>
[Slow]
public sealed class ProcessCaseTests : IDisposable
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "Processes");

    private readonly Compiler _compiler = new();

    [Theory]
    [InlineData("signals")]
    [InlineData("futexes")]
    [InlineData("timers")]
    public void Each_case_passes_natively_and_with_several_seeds(string subject)
    {
        var program = _compiler.Compile(File.ReadAllText(Path.Combine(Folder, subject + ".c")), "-I", Folder);
        var expected = Compiler.RunNatively(program);
        Assert.True(expected.Length > 0 && !expected.Contains("FAILED", StringComparison.Ordinal), expected);
        var options =
            new ProgramOptions(program) { Environment = new Dictionary<string, string> { ["SIMULATED"] = "1" } };

        foreach (var seed in (ulong[])[1, 2, 3])
        {
            var (result, output) = Simulated.Run(options, seed);

            Assert.True(expected == output, $"seed {seed}, {result.End}:\n{output}");
            Assert.DoesNotContain(result.Differences, static one => !one.IsProbe && one.What != "/proc/PID/status");
            if (seed == 1) Assert.Equal(result.TraceHash, Simulated.Run(options, seed).Result.TraceHash);
        }
    }

    public void Dispose() => _compiler.Dispose();
}
