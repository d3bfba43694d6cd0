using System.Diagnostics;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Faultline.Browser.Tests;

/// <summary>The page of a failing lab shows the failure in the picture of its lesson.</summary>
public sealed class LabReplayTests(Chromium chromium) : IClassFixture<Chromium>, IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("faultline-");

    [Theory(Timeout = Chromium.Limit)]
    [InlineData("checkpoint", 2, ".note:has(+ .lanes)", "for key")]
    [InlineData("chat", 2, ".chat:has(.away) ol", @"([a-z]+-\d+).*\1")]
    [InlineData("paxos", 2, ".note", "for instance")]
    [InlineData("chain", 2, ".block:has(.followers.wrong)", @"work \d+n\d")]
    [InlineData("ids", 1, ".ids.wrong", @"The same id before.*([01]{63})The latest id.*\1")]
    [InlineData("available", 2, ".note:has(+ .lanes)", "for key")]
    public async Task A_starter_fails_in_the_picture_of_its_lesson(string lab, int stage, string part, string text)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, "this machine cannot simulate programs");
        await using var context = await chromium.NewContextAsync(
            new() { Offline = true, ReducedMotion = ReducedMotion.Reduce });
        await RunAsync("init", "--lab", lab);
        await RunAsync("grade", "--stage", $"{stage}", "--no-open");
        var page = await context.NewPageAsync();
        var errors = new List<string>();
        page.PageError += (_, error) => errors.Add(error);
        await page.GotoAsync(new Uri(Path.Combine(_directory.FullName, "faultline-out/grade/replay.html")).AbsoluteUri);

        await page.Locator("#events .wrong button").ClickAsync();

        await Expect(page.Locator($"#view {part}")).ToContainTextAsync(new Regex(text));
        await PageRules.AssertKeptAsync(page, $"lab-{lab}", wide: 1280, narrow: 390);
        Assert.Empty(errors);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task The_diagram_has_the_fields_the_outage_and_the_message_that_left_too_early()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, "this machine cannot simulate programs");
        await using var context = await chromium.NewContextAsync(new() { Offline = true });
        await RunAsync("init", "--lab", "paxos");
        const string solution = "tests/Faultline.Maelstrom.Tests/Labs/solutions/paxos.py";
        var withoutFsync = File.ReadAllText(Path.Combine(Checkout.Root, solution))
            .Replace("os.fsync(journal.fileno())", "pass", StringComparison.Ordinal);
        File.WriteAllText(Path.Combine(_directory.FullName, "main.py"), withoutFsync);
        await RunAsync("grade", "--stage", "5", "--no-open");
        var page = await context.NewPageAsync();

        await page.GotoAsync(new Uri(Path.Combine(_directory.FullName, "faultline-out/grade/replay.html")).AbsoluteUri);

        await Expect(page.Locator("#lifelines text.message").First).ToContainTextAsync(new Regex(@"ballot=\[\d"));
        await Expect(page.Locator("#lifelines text.down").First).ToHaveTextAsync("loses power");
        await Expect(page.Locator("#lifelines text.early").First).ToContainTextAsync("before its write was durable");
        await Expect(page.Locator("#lifelines text.wrong")).ToHaveCountAsync(1);
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private async Task RunAsync(params string[] arguments)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "faultline.dll");
        using var process = Process.Start(new ProcessStartInfo("dotnet", [tool, .. arguments])
        {
            WorkingDirectory = _directory.FullName,
            RedirectStandardOutput = true,
        })!;
        TestContext.Current.TestOutputHelper?.WriteLine(await process.StandardOutput.ReadToEndAsync());
        await process.WaitForExitAsync();
    }
}
