namespace Faultline.Cli.Tests.Docs;

/// <summary>The commands of the README and of the tutorials print what these pages show.</summary>
public sealed class WalkthroughTests
{
    private const string Readme = "README.md", Compose = "docs/tutorials/test-a-compose-project.md";
    private const string FirstRun = "docs/tutorials/first-run.md", Program = "docs/tutorials/test-a-linux-program.md";

    /// <summary>These build, install or serve, so each has a test of its own.</summary>
    private static readonly string[] TestedElsewhere =
    [
        "dotnet run -c Release --project src/Faultline.Cli -- run kv-paxos", // ScreenTests
        "dotnet test",
        "dotnet pack src/Faultline.Cli -c Release -o packages", // ToolTests
        "dotnet tool install --global Faultline.Cli --source packages", // ToolTests
        "dotnet pack apps/Chat/Faultline.Chat.Cli -c Release -o packages", // ToolTests
        "dotnet tool install --global Faultline.Chat.Cli --source packages", // ToolTests
        "dotnet run -c Release --project src/Faultline.Cli -- web", // WebWorkbenchTests
    ];

    [Theory, Slow]
    [InlineData(FirstRun)]
    [InlineData(Program)]
    public void A_tutorial_comes_out(string page)
    {
        using var walkthrough = new Walkthrough();

        walkthrough.Follow(page);
    }

    [Fact, Slow]
    public void The_tutorial_with_the_sample_comes_out()
    {
        using var walkthrough = new Walkthrough();
        walkthrough.AddTickets();

        walkthrough.Follow(Compose);
    }

    [Fact, Slow]
    public void The_README_comes_out()
    {
        Assert.SkipUnless(File.Exists("/usr/sbin/nats-server"), "nats-server is not installed");
        using var walkthrough = new Walkthrough();

        walkthrough.Follow(Readme);
    }

    [Theory]
    [InlineData(Readme)]
    [InlineData(FirstRun)]
    [InlineData(Program)]
    [InlineData(Compose)]
    public void No_command_goes_untested(string page)
    {
        var blocks = Walkthrough.BlocksOf(page).ToLookup(static block => block.Kind.Split(' ')[0]);

        Assert.NotEmpty(blocks["console"]);
        Assert.Empty(blocks[""]);
        Assert.Empty(blocks["sh"].SelectMany(static block => block.Lines).Except(TestedElsewhere));
        Assert.DoesNotMatch(@"\n\n    (faultline|dotnet) ", File.ReadAllText(Path.Combine(Checkout.Root, page)));
    }
}
