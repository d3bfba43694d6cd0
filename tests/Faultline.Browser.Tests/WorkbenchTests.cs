using Faultline.Programs;
using Faultline.Web;
using Faultline.Web.Hosting;
using Faultline.Workbench;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Scenarios;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>A user runs systems in the browser and breaks them by hand.</summary>
public sealed class WorkbenchTests(Chromium chromium) : IClassFixture<Chromium>, IAsyncDisposable
{
    /// <summary>A link to a run in which a partition loses writes.</summary>
    private static readonly string BrokenRun = Convert.ToBase64String(
        """
        {"scenario":{"system":"kv-async","for":"20s","faults":[
          {"kind":"partition","start":"5s","end":"10s","side":["n1","c1","c2","c3"],"other":["n2","n3","c4","c5","c6","c7","c8"]}]},"at":6}
        """u8);

    private readonly WebPages _pages = new(chromium);

    public ValueTask DisposeAsync() => _pages.DisposeAsync();

    /// <summary>
    /// A user who has read nothing finds out why this store loses writes.
    /// docs/tutorials/take-the-course.md has the same clicks.
    /// </summary>
    [Fact(Timeout = Chromium.Limit)]
    public async Task A_lost_write_is_found_explained_and_kept()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/");
        await page.GetByRole(AriaRole.Link, new() { Name = "Run kv-async" }).ClickAsync();
        await Expect(Verdict(page)).ToHaveTextAsync("HELD");
        await Expect(page.Locator("#measured tbody tr")).ToHaveCountAsync(2);
        await page.Locator("#search input").FillAsync("first n1 leads");
        await page.Locator("#search button").ClickAsync();
        await Expect(page.Locator("#moment")).ToContainTextAsync("n1 becomes leader");

        await page.GetByRole(AriaRole.Button, new() { Name = "n1", Exact = true }).ClickAsync();
        await Expect(page.Locator("#host")).ToContainTextAsync("Last event");
        await page.GetByRole(AriaRole.Button, new() { Name = "Split network" }).ClickAsync();
        await Expect(Verdict(page)).ToHaveTextAsync("BROKEN");
        await Expect(page.Locator("#outcome .cause")).ToContainTextAsync("Cause: partition");
        Assert.Contains("kind: partition", await DownloadAsync(page, "Scenario"), StringComparison.Ordinal);

        await page.GetByRole(AriaRole.Button, new() { Name = "Why?" }).ClickAsync();
        await Expect(page.FrameLocator("iframe").Locator(".message").First).ToBeVisibleAsync();
        Assert.Contains("RunFile.Parse(Run", await DownloadAsync(page, "xunit test"), StringComparison.Ordinal);
        await page.GetByRole(AriaRole.Button, new() { Name = "Back to the whole run" }).ClickAsync();
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "Scenario" })).ToBeVisibleAsync();
        Assert.Empty(_pages.Complaints);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task Programs_run_with_faults_and_show_their_output()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var folder = Directory.CreateTempSubdirectory("faultline-").FullName;
        var file = Path.Combine(folder, "greeting.yaml");
        await File.WriteAllTextAsync(file, """
            nodes:
              command: sh -c 'echo hello; printf "<b>\033[31m\007\n"; while sleep 0.5; do :; done'
              ready: output hello
            clients: { command: sleep 4 }
            check: none
            for: 10s
            faults: none
            """, TestContext.Current.CancellationToken);
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/run" + WebWorkbench.LinkTo(Scenario.Read(file)));
        await Expect(Verdict(page)).ToHaveTextAsync("HELD");
        await Expect(page.Locator("[name=clients]")).ToBeDisabledAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "n1", Exact = true }).ClickAsync();
        await Expect(page.GetByLabel("Output of n1")).ToHaveTextAsync(@"hello <b>\u0007");
        await page.Locator("#menu").GetByRole(AriaRole.Button, new() { Name = "Pause" }).ClickAsync();
        await Expect(page.Locator("#faults")).ToContainTextAsync("pause: n1");
        await Expect(Verdict(page)).ToHaveTextAsync("HELD");
        Assert.Empty(_pages.Complaints);
        Directory.Delete(folder, recursive: true);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task A_fault_by_hand_replaces_a_later_one_of_its_kind()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/run#" + Convert.ToBase64String("""
            {"scenario":{"system":"kv-paxos","for":"60s","faults":[
              {"kind":"crash","start":"50s","end":"51s","nodes":["n2"]}]},"at":1}
            """u8));
        await Expect(Verdict(page)).ToHaveTextAsync("HELD");

        await page.GetByRole(AriaRole.Button, new() { Name = "n2", Exact = true }).ClickAsync();
        await page.Locator("#menu").GetByRole(AriaRole.Button, new() { Name = "Crash" }).ClickAsync();

        await Expect(page.Locator("#faults")).ToContainTextAsync("crash: n2, 1");
        await Expect(page.Locator("#faults")).Not.ToContainTextAsync("50 s");
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task A_crash_that_is_left_on_has_held_so_far_and_no_kind_of_message_changes_its_colour()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/run?system=kv-paxos");
        await Expect(Verdict(page)).ToHaveTextAsync("HELD");
        var before = await page.EvaluateAsync<string[]>("window.stage.scene.names");

        await page.GetByRole(AriaRole.Button, new() { Name = "n2", Exact = true }).ClickAsync();
        await page.Locator("#menu").GetByRole(AriaRole.Button, new() { Name = "Crash" }).ClickAsync();

        await Expect(Verdict(page)).ToHaveTextAsync("HELD SO FAR");
        Assert.NotEmpty(before);
        Assert.Equal(before, (await page.EvaluateAsync<string[]>("window.stage.scene.names")).Take(before.Length));
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task A_saved_run_plays_up_to_its_violation_and_says_why()
    {
        var page = await _pages.SaveAsync("/run#" + BrokenRun, static live => Task.FromResult(live.Locator("#keep")));

        await Expect(page.Locator("#headline")).ToContainTextAsync("BROKEN");
        await page.Locator("#headline").GetByRole(AriaRole.Button, new() { Name = "Why?" }).ClickAsync();

        await Expect(page.FrameLocator("#diagram iframe").Locator("svg.diagram")).ToBeVisibleAsync();
        Assert.Empty(_pages.Complaints);
    }

    [Theory(Timeout = Chromium.Limit)]
    [InlineData(1280)]
    [InlineData(400)]
    public async Task Result_stage_time_and_menu_are_in_view_together_and_a_node_says_what_it_knows(int width)
    {
        var link = Convert.ToBase64String("""
            {"scenario":{"system":"kv-paxos","for":"10s","options":{"reads":"lease"},"faults":[
              {"kind":"clock-drift","start":"3s","end":"6s","nodes":["n1"],"perMillion":-700000}]},"at":4.9,"speed":-6}
            """u8);
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/run#" + link, width: width);
        await Expect(Verdict(page)).ToBeVisibleAsync();

        await page.Locator("#hosts").GetByRole(AriaRole.Button, new() { Name = "n2", Exact = true }).ClickAsync();

        foreach (var part in new[] { "#headline", "#stage", "#bar", "#menu" })
            await Expect(page.Locator(part)).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(page.Locator("#host .known")).ToContainTextAsync("held for");
        Assert.Equal(-0.7 * 1.9, await page.EvaluateAsync<double>("window.stage.scene.clocks('n1')"), tolerance: 0.001);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task Playback_stops_where_a_guarantee_fails()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/run#" + BrokenRun);

        await Expect(page.Locator("#outcome .cause")).ToContainTextAsync("Cause: partition");
        await page.GetByTitle("Go to the violation").ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Play", Exact = true }).ClickAsync();

        await Expect(page.Locator("#moment")).ToContainTextAsync("Cause: partition");
        await Expect(page.Locator("[data-do=play]")).ToHaveTextAsync("Play");
        await page.Locator("#search input").FillAsync("first lost write");
        await page.Locator("#search input").PressAsync("Enter");
        await Expect(page.Locator("#moment")).ToContainTextAsync("misses an acknowledged write");
        Assert.Empty(_pages.Complaints);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task One_partition_over_two_stores_gives_old_values_in_one_and_no_answers_in_the_other()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/lessons");
        await page.Locator("#lesson-16 .main").ClickAsync();
        var table = page.Locator(".pair table");
        await Expect(page.Locator(".pair h2")).ToContainTextAsync(["kv-quorum", "kv-paxos"]);
        await Expect(table.First).ToBeHiddenAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "An old value" }).ClickAsync();
        await Expect(page.Locator("#lesson .reply")).ToContainTextAsync("the first store");
        await page.Locator("#when").PressAsync("End");

        // The side with n1 and n2. The figures appear once both runs have ended.
        await Expect(Count(page, 0, ".outdated")).Not.ToHaveTextAsync("0");
        await Expect(Count(page, 1, ".no-answer")).Not.ToHaveTextAsync("0");
        await Expect(Count(page, 1, ".outdated")).ToHaveTextAsync("0");

        // Sets the partition to its minimum length.
        await page.Locator("#cut").PressAsync("Home");
        await Expect(page.Locator("#cut-text")).ToHaveTextAsync("none");
        await Expect(page.Locator(".pair .result .verdict")).ToHaveTextAsync(["No wrong answer", "No wrong answer"]);
        Assert.Empty(_pages.Complaints);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task In_a_round_of_Paxos_a_rival_must_propose_what_was_accepted()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/paxos");
        var (next, told) = (page.Locator("#next"), page.Locator("#told"));

        // Only n1 itself accepts its value, because the requests to the others are dropped.
        await page.GetByRole(AriaRole.Button, new() { Name = "Propose Monday" }).ClickAsync();
        while (!(await told.InnerTextAsync()).Contains("asks all nodes to accept Monday", StringComparison.Ordinal)) await ShowNextAsync();
        var requests = page.Locator("#flying li").Filter(new() { HasText = "Accept Monday" });
        for (var left = 2; left > 0; left--)
        {
            await Expect(requests).ToHaveCountAsync(left);
            await requests.First.GetByRole(AriaRole.Button).ClickAsync();
        }

        await Expect(requests).ToHaveCountAsync(0);
        await page.GetByRole(AriaRole.Button, new() { Name = "Propose Friday" }).ClickAsync();
        await Expect(told).ToContainTextAsync("n3 wants Friday");
        var question = page.Locator("#question");
        while (!await question.IsVisibleAsync()) await ShowNextAsync();

        // The answer depends on whether n1 was heard.
        var isFree = !(await question.InnerTextAsync()).Contains("n1 has accepted Monday", StringComparison.Ordinal);
        await question.GetByRole(AriaRole.Button, new() { Name = isFree ? "Friday" : "Monday" }).ClickAsync();
        await Expect(question.Locator("[role=status]")).ToContainTextAsync("Right.");
        await question.GetByRole(AriaRole.Button, new() { Name = "Go on" }).ClickAsync();
        await Expect(told).ToContainTextAsync($"accept {(isFree ? "Friday" : "Monday")}");
        Assert.Empty(_pages.Complaints);

        async Task ShowNextAsync()
        {
            var before = page.Url;
            await next.ClickAsync();
            await page.WaitForFunctionAsync("before => location.href !== before || !document.querySelector('#question').hidden", before);
        }
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task A_block_that_is_edited_takes_all_later_ones_along()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/blocks");
        await Expect(page.Locator(".block.kind-left").First).ToBeVisibleAsync();
        var blocks = await page.Locator(".block").CountAsync();
        var refused = page.Locator(".block.kind-refused");

        // With the keyboard alone.
        await page.Locator(".block[aria-label^='Block 4 ']").PressAsync("Enter");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "New content" }).PressAsync("Enter");

        await Expect(refused).ToHaveCountAsync(blocks - 3);
        await page.GetByRole(AriaRole.Button, new() { Name = "Mine the edited block again" }).PressAsync("Enter");
        await Expect(refused).ToHaveCountAsync(blocks - 4);
        Assert.Empty(_pages.Complaints);
    }

    /// <summary>The fingerprints of the events show what the code did before; here one of them differs.</summary>
    [Fact(Timeout = Chromium.Limit)]
    public async Task After_a_change_of_the_code_the_page_names_the_first_event_that_differs()
    {
        Environment.SetEnvironmentVariable("DOTNET_WATCH", "1");
        try
        {
            await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
            var page = await OpenAsync(web, "/lessons");
            await page.RouteAsync("**/fingerprints", static async route =>
            {
                var answer = await route.FetchAsync();
                var bytes = await answer.BodyAsync();
                bytes[2 * 1_000] ^= 1;
                await route.FulfillAsync(new() { Response = answer, BodyBytes = bytes });
            });
            await page.RunAndWaitForResponseAsync(
                () => page.GotoAsync(new Uri(web.Address, "/run?system=paxos").ToString()), "**/fingerprints", new() { Timeout = Chromium.Patience });

            CodeChanges.UpdateApplication(null);

            await Expect(page.Locator("#code")).ToContainTextAsync("behaves differently from event 1,001 on");
            Assert.Empty(_pages.Complaints);
        }
        finally
        {
            Environment.SetEnvironmentVariable("DOTNET_WATCH", null);
        }
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task A_process_of_a_real_cluster_is_crashed_and_started_again()
    {
        var parent = Directory.CreateTempSubdirectory("faultline-").FullName;
        var access = new ClusterAccess
        {
            Folder = Path.Combine(parent, "cluster"),
            Command = ["dotnet", Path.Combine(AppContext.BaseDirectory, "faultline.dll")],
        };
        using var cluster = LocalCluster.Create(
            access.Folder, SystemRegistry.Find("kv-paxos"), nodes: 3, new Dictionary<string, string>(), port: null);
        try
        {
            await cluster.StartAsync(access.Command, [.. cluster.Nodes], TestContext.Current.CancellationToken);
            await using var web = await WebWorkbench.StartAsync(port: 0, access, TestContext.Current.CancellationToken);
            var page = await OpenAsync(web, "/cluster");

            await Expect(page.Locator("#nodes")).ToContainTextAsync("leads");
            await Expect(page.Locator("#problem")).ToBeHiddenAsync();

            await page.GetByRole(AriaRole.Button, new() { Name = "Crash n2" }).ClickAsync();
            await Expect(page.Locator("#nodes li").Nth(1)).ToContainTextAsync("down");
            await page.GetByRole(AriaRole.Button, new() { Name = "Start n2" }).ClickAsync();
            await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Crash n2" })).ToBeEnabledAsync();
            Assert.Empty(_pages.Complaints);
        }
        finally
        {
            cluster.Stop([.. cluster.Nodes]);
            Directory.Delete(parent, recursive: true);
        }
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task The_cards_of_systems_show_runs()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/");

        await page.WaitForFunctionAsync(
            "() => document.querySelector('canvas[data-system]').getContext('2d').getImageData(0, 0, 300, 200).data.some(value => value > 0)",
            null, new() { Timeout = Chromium.Patience });
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task No_page_breaks_a_rule_of_axe_or_is_wider_than_the_screen()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/lessons");
        foreach (var path in new[] { "/lessons", "/run?system=kv-async#" + BrokenRun, "/compare", "/paxos?lesson=9", "/blocks", "/cluster", "/" })
        {
            await page.GotoAsync(new Uri(web.Address, path).ToString());
            var name = path == "/" ? "systems" : path[1..].Split('?')[0];
            if (name is "run" or "compare") await Expect(page.Locator(".verdict").Last).ToBeVisibleAsync();
            if (name == "run") await ShowAllAsync(page);
            if (name == "blocks") await Expect(page.Locator("#tree svg")).ToBeVisibleAsync();
            await PageRules.AssertKeptAsync(page, name);
        }

        Assert.Empty(_pages.Complaints);
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task A_link_is_cut_or_slowed_by_hand_or_by_keyboard_and_a_result_names_all_that_led_to_it()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await OpenAsync(web, "/run?system=kv-paxos");
        await Expect(Verdict(page)).ToHaveTextAsync("HELD");
        await Expect(page.Locator("#service dd").First).ToHaveTextAsync(new System.Text.RegularExpressions.Regex("^[0-9]+$"));

        // Two of five nodes are on the circle at the top and at its right.
        var box = (await page.Locator("#stage").BoundingBoxAsync())!;
        var places = await page.EvaluateAsync<float[]>("() => ['n1', 'n2'].flatMap(name => window.stage.places.get(name))");
        await page.Mouse.MoveAsync(box.X + places[0], box.Y + places[1]);
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(box.X + places[2], box.Y + places[3], new() { Steps = 3 });
        await page.Mouse.UpAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Slow" }).PressAsync("Enter");
        await Expect(page.Locator("#faults li")).ToContainTextAsync("slow-links: links between n1 and n2");

        await page.GetByRole(AriaRole.Button, new() { Name = "n3", Exact = true }).PressAsync("Enter");
        await page.GetByLabel("Link to").SelectOptionAsync("n4");
        await page.Locator("#menu").GetByRole(AriaRole.Button, new() { Name = "Cut", Exact = true }).PressAsync("Enter");
        await Expect(page.Locator("#faults li").Last).ToContainTextAsync("partial-partition: n3|n4");

        await page.GetByText("Latest operations").ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Messages", Exact = true }).First.ClickAsync();
        var diagram = page.FrameLocator("iframe");
        await Expect(diagram.Locator(".detail")).ToContainTextAsync("→ c");
        await Expect(diagram.Locator(".asked.chosen")).ToHaveCountAsync(1);
        Assert.Empty(_pages.Complaints);
    }

    /// <summary>What was set for one system does not stay for another one, which would refuse it.</summary>
    [Fact(Timeout = Chromium.Limit)]
    public async Task Every_system_runs_that_is_chosen_from_the_list()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        foreach (var path in new[] { "/run", "/compare" })
        {
            var page = await OpenAsync(web, path);
            await Expect(page.Locator(".verdict").First).ToBeVisibleAsync();
            var form = page.Locator("form").First;
            foreach (var system in SystemRegistry.All)
            {
                await form.Locator("[name=system]").SelectOptionAsync(system.Name);
                var answer = await page.RunAndWaitForResponseAsync(
                    () => form.Locator("button.main").ClickAsync(), static response => response.Url.Contains("/runs?", StringComparison.Ordinal),
                    new() { Timeout = Chromium.Patience });
                Assert.True(answer.Ok, $"{path} {system.Name}: {await answer.TextAsync()}");
            }

            await page.Context.CloseAsync();
        }
    }

    private static ILocator Verdict(IPage page) => page.Locator("#headline .verdict");

    private static async Task<string> DownloadAsync(IPage page, string name)
    {
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = name }).ClickAsync());
        return await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken);
    }

    private static async Task ShowAllAsync(IPage page)
    {
        await page.Locator("#hosts button").First.ClickAsync();
        await page.GetByText("Messages over time").ClickAsync();
        await Expect(page.FrameLocator("iframe").Locator(".message").First).ToBeVisibleAsync();
    }

    private static ILocator Count(IPage page, int run, string kind) =>
        page.Locator(".pair > section").Nth(run).Locator($"tbody {kind}").First;

    private Task<IPage> OpenAsync(WebWorkbench web, string path, ColorScheme scheme = ColorScheme.Light, int width = 1300) =>
        _pages.OpenAsync(web, path, scheme, width);

    private static ILocatorAssertions Expect(ILocator locator) => Assertions.Expect(locator);
}
