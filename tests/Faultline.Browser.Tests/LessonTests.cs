using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Web;
using Faultline.Web.Lessons;
using Faultline.Web.Runs;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>A student does what the steps of each lesson and further subject say, and reads its answer.</summary>
public sealed partial class LessonTests(Chromium chromium) : IClassFixture<Chromium>, IAsyncDisposable
{
    /// <summary>What each kind of page has once it knows the result of its runs.</summary>
    private const string Ready =
        "#headline .verdict, .pair > :has(.verdict) + :has(.verdict), #tree svg, #drawing svg, #tunnel ~ #view li";

    private static readonly Regex Ticked = new("ticked");

    private readonly WebPages _pages = new(chromium);

    public static TheoryData<int> Numbers => [.. Lesson.All.Select(static lesson => lesson.Number)];

    public static TheoryData<string> Ids => [.. Lesson.All.Concat(Lesson.Subjects).Select(static lesson => lesson.Id)];

    public ValueTask DisposeAsync() => _pages.DisposeAsync();

    [Theory(Timeout = Chromium.Limit)]
    [MemberData(nameof(Ids))]
    public async Task Its_steps_lead_to_an_answer_with_the_figures_of_its_runs(string id)
    {
        var lesson = Lesson.Find(id)!;
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var runs = new ConcurrentDictionary<string, WebRun>();
        web.Runs.OnAdded = (name, run) => runs[name] = run;
        var page = await _pages.OpenAsync(web, "/lessons", ColorScheme.Light, width: 1280);
        await page.Locator($"#lesson-{lesson.Number}")
            .GetByRole(AriaRole.Link, new() { Name = lesson.Subject is null ? "Start" : lesson.Title }).ClickAsync();

        await FollowAsync(page, lesson, isSaved: false);

        await AnswerFigures.AssertTrueAsync(page, runs);
        await Expect(page.Locator(".commands code"))
            .ToHaveTextAsync(lesson.Commands.Select(static command => $"faultline {command}"));
        await Expect(page.Locator(".further a:visible"))
            .ToHaveTextAsync(lesson.Further.Select(static one => one.Title));

        await Expect(page.Locator(".real p")).ToHaveCountAsync(lesson.Real?.Count ?? 0);
        if (lesson.Real is not null) await page.Locator(".real summary").ClickAsync();

        // The other subjects have the pages and controls of some lesson.
        if (lesson is { Subject: null } or { View: not null } or { Page: not null })
            await PageRules.AssertKeptAsync(page, $"lesson-{id}", wide: 1280, narrow: 390);
        await page.SetViewportSizeAsync(390, 800);
        await page.EvaluateAsync("scrollTo(0, 0)");
        await Expect(page.Locator("#lesson-title")).ToBeInViewportAsync();
        Assert.Empty(_pages.Complaints);
    }

    /// <summary>One lesson for each page that can be saved, and for each way to do a step there.</summary>
    [Theory(Timeout = Chromium.Limit)]
    [InlineData(6)]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(10)]
    [InlineData(12)]
    [InlineData(15)]
    public async Task Saved_as_one_file_it_works_without_the_server(int number)
    {
        var lesson = Lesson.Find($"{number}")!;
        var page = await _pages.SaveAsync(lesson.Places.First().Address, static async live =>
        {
            await live.Locator("#lesson [data-reply]").First.ClickAsync();
            await live.Locator("#lesson .answer summary").GetByText("Answer").ClickAsync();
            return live.Locator("#lesson");
        });

        await FollowAsync(page, lesson, isSaved: true);

        await Expect(page.Locator("#problem")).ToBeHiddenAsync();
        await PageRules.AssertKeptAsync(page, $"saved-{number}", wide: 1280);
        Assert.Empty(_pages.Complaints);
    }

    [Theory(Explicit = true, Timeout = Chromium.Limit)]
    [MemberData(nameof(Numbers))]
    public Task Every_lesson_can_be_saved(int number) => Saved_as_one_file_it_works_without_the_server(number);

    [Fact(Timeout = Chromium.Limit)]
    public async Task The_keyboard_alone_leads_through_a_lesson()
    {
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await _pages.OpenAsync(web, "/lessons", ColorScheme.Dark, width: 1600);
        await TabToAsync(page, "#lesson-3 a");
        await Expect(page.Locator("#headline .verdict")).ToBeAttachedAsync();

        await TabToAsync(page, "#lesson [data-reply]");
        foreach (var (place, (host, action)) in new[] { (1, "Crash"), (2, "Crash"), (3, "Crash"), (1, "Restart") }.Index())
        {
            await Expect(page.Locator(".majority")).ToContainTextAsync($"{5 - place} of 5 up, 3 needed");
            await TabToAsync(page, $"#hosts button:nth-child({host})");
            await Expect(page.Locator("#menu button").First).ToHaveTextAsync(action);
            await page.Keyboard.PressAsync("Enter");
            await Expect(page.Locator("#lesson li").Nth(place)).ToHaveClassAsync(Ticked);
        }

        await Expect(page.Locator(".majority")).ToHaveTextAsync("3 of 5 up, 3 needed");
    }

    [Fact(Timeout = Chromium.Limit)]
    public async Task An_answer_has_no_count_until_the_runs_have_ended_and_the_course_remembers_the_lesson()
    {
        var lesson = Lesson.Find("16")!;
        await using var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        var page = await _pages.OpenAsync(web, lesson.Address, ColorScheme.Light, width: 1280);
        await Expect(page.Locator(".result .verdict")).ToHaveCountAsync(2);
        await Expect(page.Locator("#lesson .says b")).ToHaveCountAsync(0);

        await FollowAsync(page, lesson, isSaved: false);

        // Each start has another port.
        await using var later = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken);
        await page.GotoAsync(new Uri(later.Address, $"/lessons{later.Address.Query}").ToString());
        await Expect(page.Locator("#progress")).ToContainTextAsync("1 of 16 lessons");
        await Expect(page.Locator(".card .done")).ToHaveTextAsync(["16. The CAP theorem"]);
        await Expect(page.Locator(".card a[href^='/labs/']")).ToHaveCountAsync(6);
        await PageRules.AssertKeptAsync(page, "lessons", wide: 1280, narrow: 390);
    }

    /// <summary>Presses Tab until an element has the focus, and then Enter.</summary>
    private static async Task TabToAsync(IPage page, string selector)
    {
        for (var presses = 0; !await page.EvaluateAsync<bool>("selector => document.activeElement.matches(selector)", selector); presses++)
        {
            Assert.True(presses < 200, $"Tab does not reach {selector}");
            await page.Keyboard.PressAsync("Tab");
        }

        await page.Keyboard.PressAsync("Enter");
    }

    /// <summary>Predicts, does the steps and reads the answer. A saved page shows faults and settings, and has only pages that can be recorded.</summary>
    private static async Task FollowAsync(IPage page, Lesson lesson, bool isSaved)
    {
        if (lesson.Choices is not null)
        {
            await Expect(page.Locator("#lesson :is(.answer, .further):visible")).ToHaveCountAsync(0);
            await page.Locator("#lesson [data-reply]").First.ClickAsync();
        }

        // The answer may name figures of the run with which the lesson begins.
        await Expect(page.Locator(Ready).First).ToBeAttachedAsync();
        foreach (var (place, step) in lesson.Steps.Index())
        {
            var (item, other) = (page.Locator("#lesson li").Nth(place), Opened.Match(step.Text));
            if (isSaved && other.Success && other.Groups[1].Value == lesson.LastPage?.Name) break;
            if (isSaved && step.IsLive) continue;
            if (isSaved && step.Shows is not null)
            {
                await item.GetByRole(AriaRole.Link).ClickAsync();
                await Expect(page.Locator(Ready).First).ToBeAttachedAsync();
                if (step.Done.EndsWith(" wrong", StringComparison.Ordinal)) await GoToWrongAnswerAsync(page);
            }
            else
            {
                if (other.Success) await page.Locator("#lesson .places").GetByRole(AriaRole.Link, new() { Name = other.Groups[1].Value, Exact = true }).ClickAsync();
                if (step.Shows?.Settings is { } settings) await TurnAsync(page, settings);
                await DoAsync(page, step);
            }

            await Expect(item).ToHaveClassAsync(Ticked);
            if (isSaved) continue;
            await AssertCalmAsync(page);
            await AssertPictureAsync(page, lesson.Id, place + 1);
        }

        await Expect(page.Locator("#lesson .says")).ToBeVisibleAsync();
        await Expect(page.Locator("#lesson .says")).ToContainTextAsync(Statements[lesson.Id]);

        // A sentence is left out only if it is about a program that the lesson has not run.
        var others = lesson.Main.Runs.Select(static run => run.Needs).OfType<string>()
            .Where(program => lesson.Runs.All(run => run.Needs != program));
        var excused = string.Concat(others.Select(static program => $":not([data-says*='{{{program}.'])"));
        await Expect(page.Locator($"[data-says]:empty{excused}")).ToHaveCountAsync(0);
    }

    /// <summary>What is to be done follows from the action that ticks the step off.</summary>
    private static Task DoAsync(IPage page, LessonStep step)
    {
        var done = step.Done.Split(' ');
        return done switch
        {
            [_, "end", "crash"] => BreakAsync(page, "n1", "Restart"),
            ["absent=1"] => BreakAtAsync(page, tenths: 1, "Leave"),
            ["end", "absent"] => BreakAtAsync(page, tenths: 4, "Join again"),
            ["written"] => WriteAsync(page),
            ["tampers" or "encrypts"] => page.Locator($"[name={step.Done}]").CheckAsync(),
            ["end"] => PlayToTheEndAsync(page),
            ["arena", "asked"] => page.Locator("#guess button").First.ClickAsync(),
            ["overtakes"] => page.Locator("#power").PressAsync("End"),
            ["arena", var technique] => TurnOffAsync(page, technique),
            ["slider"] => page.Locator("#cut").PressAsync("ArrowRight"),
            ["overspent"] => page.Locator("#restarts").FillAsync("6"),
            ["target"] => page.Locator("#target").SelectOptionAsync("99.99"),
            ["guessed"] => page.GetByRole(AriaRole.Button, new() { Name = "I cannot tell" }).ClickAsync(),
            ["typed", _] => TypeAsync(page),
            [.., "joined"] => page.Locator("#when").PressAsync("End"),
            ["etcd" or "redis", "wrong"] => CutOffAsync(page, done[0] == "etcd" ? "n3" : "n1"),
            [.., "wrong"] => GoToWrongAnswerAsync(page),
            [.., "read" or "elected" or "resolved"] => GoToTheEndAsync(page),
            ["rivals", _] or ["broken"] => PlayRoundAsync(page, ignoresAccepted: done is ["broken"]),
            ["settled", _] => SettleAsync(page),
            ["edited"] => EditBlockAsync(page),
            ["mined"] => page.GetByRole(AriaRole.Button, new() { Name = "Mine the edited block again" }).ClickAsync(),
            ["wrong-computation=1"] => BreakAtAsync(page, tenths: 1, "Lie"),
            _ when step.Shows?.Settings is not null => Task.CompletedTask,
            _ when done.Contains("leader") => BreakLeaderAsync(page),
            _ when done.Contains("clock-jump") => BreakAsync(page, "n1", "Clock -10 s"),
            _ when done[^1].StartsWith("crash", StringComparison.Ordinal) => BreakAsync(page, $"n{(done[^1][^1] is 'h' ? '1' : done[^1][^1])}", "Crash"),
            _ => throw new InvalidOperationException($"no student knows how to do \"{step.Done}\""),
        };
    }

    /// <summary>Puts the dials where a link such as <c>turn=crash:1,cut:2</c> would, and waits for the runs.</summary>
    private static async Task TurnAsync(IPage page, string settings)
    {
        foreach (var turn in settings["turn=".Length..].Split(',').Select(static turn => turn.Split(':')))
        {
            var inputs = page.Locator($".dials [name={turn[0]}]");
            var type = await inputs.First.GetAttributeAsync("type");
            if (type == "range") await inputs.FillAsync(turn[1]);
            else if (type is null) await EditLineAsync(page, inputs);
            else await inputs.Nth(int.Parse(turn[1], CultureInfo.InvariantCulture)).CheckAsync();
        }

        await Expect(page.Locator(".dials")).ToHaveAttributeAsync("aria-busy", "false");
    }

    /// <summary>Tries an edit that the page cannot run, and then the one that the step asks for.</summary>
    private static async Task EditLineAsync(IPage page, ILocator line)
    {
        var original = await line.InputValueAsync();
        await line.FillAsync("return;");
        await line.PressAsync("Enter");
        await Expect(page.Locator(".dials")).ToContainTextAsync("This page has no compiler");
        await line.FillAsync(original.Replace(" position", "0", StringComparison.Ordinal));
        await line.PressAsync("Enter");
    }

    private static async Task WriteAsync(IPage page)
    {
        await page.Locator("#bar").PressAsync("Home");
        await page.Locator("#bar").PressAsync("PageDown");
        await page.Locator("#write input").FillAsync(Word);
        await page.RunAndWaitForResponseAsync(() => page.Locator("#write input").PressAsync("Enter"), "**/answers");
    }

    private static async Task PlayToTheEndAsync(IPage page)
    {
        await Expect(page.Locator(".result .verdict")).ToHaveCountAsync(2);
        await page.Locator("#when").PressAsync("End");
    }

    private static async Task GoToTheEndAsync(IPage page)
    {
        await Expect(page.Locator("#headline .verdict")).ToBeVisibleAsync();
        await page.Locator("#bar").PressAsync("End");
    }

    private static Task GoToWrongAnswerAsync(IPage page) =>
        page.GetByRole(AriaRole.Button, new() { Name = "Go to the first" }).ClickAsync();

    /// <summary>Strikes n1 at a fixed part of the run, where the figures of the answer depend on the time.</summary>
    private static async Task BreakAtAsync(IPage page, int tenths, string how)
    {
        await Expect(page.Locator("#headline .verdict")).ToBeVisibleAsync();
        await page.Locator("#bar").PressAsync("Home");
        for (var tenth = 0; tenth < tenths; tenth++) await page.Locator("#bar").PressAsync("PageDown");
        await BreakAsync(page, "n1", how);
    }

    private static async Task CutOffAsync(IPage page, string node)
    {
        await BreakAsync(page, node, "Cut off with its client");
        await GoToWrongAnswerAsync(page);
    }

    private static async Task TypeAsync(IPage page)
    {
        await Expect(page.Locator(".result .verdict")).ToHaveCountAsync(2);
        await page.Locator("#when").FillAsync("18");
        await page.Locator("#line input").FillAsync(Typed);
        await page.Locator("#line input").PressAsync("Enter");
    }

    /// <summary>The sliders have their values once the game is connected.</summary>
    private static async Task TurnOffAsync(IPage page, string technique)
    {
        var game = page.FrameLocator("#game");
        await Expect(game.Locator("[name=latency]").Locator("..")).ToContainTextAsync("150 ms");
        await game.Locator($"[name={technique}]").UncheckAsync();
        await game.GetByRole(AriaRole.Button, new() { Name = "Play" }).ClickAsync();
    }

    /// <summary>The run stands still meanwhile, so that a slow machine does not strike at its very end.</summary>
    private static async Task BreakAsync(IPage page, string host, string how)
    {
        await Expect(page.Locator("#headline .verdict")).ToBeVisibleAsync();
        await page.Locator("#bar").PressAsync("ArrowRight");
        await page.Locator("#hosts").GetByRole(AriaRole.Button, new() { Name = host, Exact = true }).ClickAsync();
        await page.RunAndWaitForResponseAsync(
            () => page.Locator("#menu").GetByRole(AriaRole.Button, new() { Name = how, Exact = true }).ClickAsync(),
            "**/answers");
    }

    /// <summary>On the stage itself, as a student would.</summary>
    private static async Task BreakLeaderAsync(IPage page)
    {
        var place = await (await page.WaitForFunctionAsync(
            "() => { const [leader] = [...window.stage?.scene?.hosts ?? []].find(([, host]) => host.leads) ?? []; return leader && window.stage.places.get(leader); }"))
            .JsonValueAsync<float[]>();
        await page.Locator("#stage").ClickAsync(new() { Position = new() { X = place[0], Y = place[1] } });
        await Expect(page.Locator("#menu button")).ToHaveTextAsync(["Crash", "Close"]);
        await page.RunAndWaitForResponseAsync(() => page.Locator("#menu button").First.ClickAsync(), "**/answers");
    }

    /// <summary>n1 proposes, another node accepts, and n3 proposes.</summary>
    private static async Task PlayRoundAsync(IPage page, bool ignoresAccepted)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = "Start again" }).ClickAsync();
        await page.Locator("#mistake").SetCheckedAsync(ignoresAccepted);
        await page.GetByRole(AriaRole.Button, new() { Name = "Propose Monday" }).ClickAsync();
        await NextUntilAsync(page, "document.querySelector('[data-node=n2] [data-is=accepted]').textContent.startsWith('Monday')");
        await page.GetByRole(AriaRole.Button, new() { Name = "Propose Friday" }).ClickAsync();
        await Expect(page.Locator("#told")).ToContainTextAsync("n3 wants Friday");
        await NextUntilAsync(page, "document.querySelector('#next').disabled && document.querySelector('#question').hidden");
        if (ignoresAccepted) await Expect(page.Locator("#disagreement")).ToContainTextAsync("Agreement is broken: Monday was chosen");
        else await Expect(page.Locator("#disagreement")).ToBeHiddenAsync();
    }

    /// <summary>Presses Next, and answers questions, until a condition holds in the page.</summary>
    private static async Task NextUntilAsync(IPage page, string condition)
    {
        while (!await page.EvaluateAsync<bool>(condition))
        {
            var question = page.Locator("#question");
            if (await question.IsVisibleAsync())
            {
                await question.GetByRole(AriaRole.Button, new() { Name = "Monday" }).ClickAsync();
                await question.GetByRole(AriaRole.Button, new() { Name = "Go on" }).ClickAsync();
            }
            else
            {
                await page.Locator("#next").ClickAsync();
            }
        }
    }

    private static async Task SettleAsync(IPage page)
    {
        await StateTreeTests.TakeAsync(page, StateTreeTests.MondayIsChosen);
        await page.GetByRole(AriaRole.Button, new() { Name = "Only Monday" }).ClickAsync();
    }

    private static async Task EditBlockAsync(IPage page)
    {
        await page.Locator(".block[aria-label^='Block 4 ']").PressAsync("Enter");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "New content" }).PressAsync("Enter");
    }

    private static ILocatorAssertions Expect(ILocator locator) => Assertions.Expect(locator);

    [GeneratedRegex("Open \"(.+?)\"")]
    private static partial Regex Opened { get; }
}
