using Faultline.Web;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>A student walks the tree of states of a small system.</summary>
public sealed class StateTreeTests(Chromium chromium) : IClassFixture<Chromium>, IAsyncDisposable
{
    /// <summary>Steps after which n1 and n3 have accepted Monday.</summary>
    internal static readonly string[] MondayIsChosen =
        ["c1 asks n1", "n3 gets from n1: Prepare", "n1 gets from n3: Promise", "n3 gets from n1: Accept Monday"];

    private readonly WebPages _pages = new(chromium);

    public ValueTask DisposeAsync() => _pages.DisposeAsync();

    [Fact(Timeout = Chromium.Limit)]
    public async Task Once_a_majority_has_accepted_a_value_a_rival_must_propose_it_and_no_other_can_be_chosen()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await _pages.OpenAsync(web, "/states", ColorScheme.Light, width: 1280);

        await TakeAsync(page, MondayIsChosen[..^1]);
        await PressAsync(page, "#guess", "Only Monday");
        await Expect(page.Locator("#future")).ToContainTextAsync("No. Monday or Wednesday can still be chosen.");
        await TakeAsync(page, MondayIsChosen[^1], "c2 asks n2", "n3 gets from n2: Prepare");
        await PressAsync(page, "#guess", "Only Monday");
        await Expect(page.Locator("#future")).ToContainTextAsync("Right. Only Monday can still be chosen.");
        await PressAsync(page, "#steps", "n2 gets from n3: Promise");
        await PressAsync(page, "#question", "Wednesday");
        await Expect(page.Locator("#question")).ToContainTextAsync("No, it must propose Monday.");
        await PageRules.AssertKeptAsync(page, "states", wide: 1280);
        await PressAsync(page, "#question", "Go on");

        await Expect(page.Locator("#way li").Last).ToContainTextAsync("sends to n1, n3: Accept Monday in 1.n2");
        Assert.Empty(_pages.Complaints);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task The_page_leads_to_a_state_that_a_planted_bug_breaks_and_its_link_opens_that_state_again()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await _pages.OpenAsync(web, "/states", ColorScheme.Light, width: 1280);
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("No guarantee is broken.");

        await page.Locator("[name=mistake]").SelectOptionAsync("any-value");
        await PressAsync(page, "#guess", "Explore them all");
        await PressAsync(page, "#future", "Go there");
        await Expect(page.Locator("#verdict")).ToContainTextAsync("It breaks agreement: n3 decided Monday for index 0, but");
        await page.ReloadAsync();

        await Expect(page.Locator("#tree .broken")).ToHaveCountAsync(1);
        await PageRules.AssertKeptAsync(page, "states-broken", wide: 1280);
        Assert.Empty(_pages.Complaints);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task Two_orders_lead_to_one_state_of_a_store()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await _pages.OpenAsync(web, "/states", ColorScheme.Light, width: 1280);
        await Expect(page.Locator("#steps button")).ToHaveCountAsync(2);
        await page.Locator("[name=system]").SelectOptionAsync("kv-paxos");
        await Expect(page.Locator("#nodes details").First).ToBeVisibleAsync();

        await TakeAsync(page, "c1 asks", "c2 asks");
        await page.Locator("#tree .dot").First.ClickAsync();
        await Expect(page.Locator("#way")).ToHaveTextAsync("This is the first state.");
        await TakeAsync(page, "c2 asks");

        await Expect(page.Locator("#steps li", new() { HasText = "by another order" })).ToContainTextAsync("c1 asks");
        await page.Locator("#nodes summary").First.ClickAsync();
        await PageRules.AssertKeptAsync(page, "states-store", wide: 1280);
        Assert.Empty(_pages.Complaints);
    }

    [Theory(Timeout = Chromium.Limit)]
    [InlineData("""{"path":[7]}""", "a step that does not exist")]
    [InlineData("""{"crashes":99}""", "a case that the page does not have")]
    public async Task A_wrong_link_is_explained(string link, string problem)
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);

        var fragment = Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(link));
        var page = await _pages.OpenAsync(web, "/states#" + fragment, ColorScheme.Light, width: 1280);

        await Expect(page.Locator("#problem")).ToContainTextAsync(problem);
    }

    /// <summary>Takes steps, each by the beginning of its words.</summary>
    internal static async Task TakeAsync(IPage page, params string[] steps)
    {
        foreach (var step in steps)
        {
            await PressAsync(page, "#steps", step);
            await Expect(page.Locator("#way li").Last).ToContainTextAsync(step);
        }
    }

    private static Task PressAsync(IPage page, string part, string name) =>
        page.Locator(part).GetByRole(AriaRole.Button, new() { Name = name }).ClickAsync();

    private static ILocatorAssertions Expect(ILocator locator) => Assertions.Expect(locator);
}
