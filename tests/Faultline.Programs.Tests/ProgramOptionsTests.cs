namespace Faultline.Programs.Tests;

/// <summary>What a program gets.</summary>
public sealed class ProgramOptionsTests
{
    [Theory]
    [InlineData("TERM")]
    [InlineData("TERM_SESSION_ID")]
    [InlineData("SSH_CONNECTION")]
    [InlineData("XDG_SESSION_ID")]
    [InlineData("WINDOWID")]
    public void Variables_of_a_terminal_do_not_reach_programs(string name) => Assert.True(ProgramOptions.IsIncidental(name));

    [Theory]
    [InlineData("PATH")]
    [InlineData("HOME")]
    [InlineData("XDG_CONFIG_HOME")]
    [InlineData("NODE_PATH")]
    public void Variables_that_programs_read_reach_them(string name) => Assert.False(ProgramOptions.IsIncidental(name));

    [Fact]
    public void Threads_of_dotnet_programs_wait_without_turning_in_circles_unless_one_wants_it()
    {
        const string limit = "DOTNET_ThreadPool_UnfairSemaphoreSpinLimit";

        Assert.Equal([$"{limit}=0"], Limits(Given("A", "1")));
        Assert.Equal([$"{limit}=46"], Limits(Given(limit, "46")));

        static IEnumerable<string> Limits(ProgramOptions program) =>
            program.Variables().Where(static variable => variable.StartsWith(limit, StringComparison.Ordinal));

        static ProgramOptions Given(string name, string value) =>
            new("x") { Environment = new Dictionary<string, string> { [name] = value } };
    }
}
