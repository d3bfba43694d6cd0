using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>What the answers and the pictures of the lessons must say.</summary>
public sealed partial class LessonTests
{
    private const string Typed = "Is <b>anybody</b> there?";
    private const string Word = "<b>";

    /// <summary>The figures that make each answer true.</summary>
    private static readonly Dictionary<string, Regex> Statements = new()
    {
        ["1"] = new(@"waited 0\.\d+\ss for that\. With one server, .* they waited [\d.]+\ss, until the run ended"),
        ["1-sharding"] = new(@"([5-9]|1[0-2]) of 32 keys moved"),
        ["1-dns"] = new(@"root, 100% .* zones, [1-4]\d\.?\d?% were"),
        ["1-mail"] = new(@"operations, [6-9]\d\.?\d?% were still.* grew to [1-9]\d mails"),
        ["1-phone"] = new(@"all switches, (9\d|100)\.?\d?% .* without one, [3-6]\d"),
        ["1-giants"] = new(@"two full disks, (9\d|100)\.?\d?% .* with five, [3-7]\d"),
        ["2-restart"] = new(@"[23]\d\d operations got no answer in time from one server, and \d\d? from three"),
        ["2"] = new(@"alone took 2\ss, and with a server 0\.\d+\ss.* only after (2\.\d|[3-9])"),
        ["2-decentralized"] = new(@"added [12]\d blocks"),
        ["3"] = new(@"clients waited [\d.]+\sm?s"),
        ["3-line"] = new(@"only after [\d.]+\ss, .* returned ""new"".* after [\d.]+\sms, but .* ""old"""),
        ["4"] = new(@"""new"" after [\d.]+\sms, .* returned ""old"".* returned ""new"".* waited 0\.\d+\ss.* ""new"""),
        ["4-ddos"] = new(@"answered [12]?\d\.?\d?% .* second [1-4]?\d\.?\d?%.* \d,\d{3} requests.* answered 0% .*"
            + @"short queue answered (9\d|100)"),
        ["4-database"] = new(@"server, [89]\d\.?\d?% .* database, [45]\d\.?\d?% .* for 1\d\ss"),
        ["4-nines"] = new(@"answered (89|9[01])\.?\d?% in time, three 9[5-8]\.?\d?%, and five 99.* \d m.* \d\d on"),
        ["5"] = new(@"from n1 at (4\.9\d s), in the other at \1\..*read 0 old values after the crash, and [1-9]"),
        ["5-loss"] = new("found wrong data.* found nothing wrong.* needed [1-3] retr.* network [4-9] retr"),
        ["5-corruption"] = new(@"found wrong data.* found nothing wrong.* only [1-6]?\d\.?\d?%"),
        ["5-routing"] = new(@"read [1-9]\d* old values.* read 0\..* read [1-9]"),
        ["5-congestion"] = new(@"control, [12]?\d\.?\d?% .* With it, (9\d|100).* there, (9\d|100)"),
        ["5-connectivity"] = new(@"read [1-9]\d* old values.* read 0\..* read 0 old"),
        ["5-tunnel"] = new(@"sent ""pay Ada 100"", and n2 received ""pay Ada 900"""),
        ["5-nodes"] = new(@"((9\d|100)\.?\d?%( in time,)? and( the server)? [1-8]\d\.?\d?%.*){5}"),
        ["5-recovery"] = new(@"waited [5-9]\.?\d?\ss, and then read [1-9].* waited [01]\.?\d*\ss, and read 0 old"),
        ["6"] = new(@"one liar, 0 of [1-9].* the other, so [1-9]\d* of"),
        ["6-server"] = new(@"accomplice: ([1-9]\d*) of \1 "),
        ["6-seven"] = new(@"four nodes, [1-9]\d* of .* seven, 0 of [1-9]"),
        ["7"] = new(@"120 restarts .* 99\.9[0-8]\d*% in time.*99\.99% allows 4\.3\smin.*"
            + @"spend (?!0%)\d\d?(\.\d+)?% of it, and the server [1-9]\d\d%.*"
            + @"cost (?!0 )1?\d(\.\d+)? operations, and all at once [2-4]\d\d"),
        ["8"] = new(@"users waited (1\d|2\d)\ss.* they waited 0\.\d+\ss.* has \d{3} lines.* one \d+,\d{3}"),
        ["9"] = new("of the highest ballot.* n3 wanted Friday, and all nodes ended with Monday"),
        ["9-log"] = new(@"without one node: (9\d|100)\.?\d?% .* only [3-6]\d"),
        ["10"] = new(@"lasted 2(\.\d)?\ss after the cut, and for [12](\.\d)?\ss two.*ended after 0\.2\d?\ss"),
        ["11"] = new(@"had 100 of 110 names, and found 0 of [1-9].*(50|75)% of the computing.* got 1\d of"
            + ".* erased a payment that had [3-9] confirmations"),
        ["12"] = new(@"refuse 16 of 19 blocks\. Mining 1 block again took [\d,]+ attempts, and left 15 refused"
            + ".* 75% .* mine 25 blocks"),
        ["13"] = new(@"found (\d+) blocks? and the others \d+, .* dropped \1 .* mined again in block \d+.*"
            + @"double spend.* 3\sh, .* [6-9] confirmations"),
        ["13-churn"] = new(@"added [1-9]\d* block"),
        ["14"] = new(@"typically after [\d.]+\sms\. The block chain took (([3-9]\d|1\d\d)\smin|[\d.]+\sh)"
            + @".* still took [12]\d\smin.* still confirmed after (\d+\smin|[\d.]+\sh)"),
        ["14-difficulty"] = new(@"every [2-4]\.?\d?\smin.* to [23]\.\d times.* took ([89]\.?\d?|1[0-2])\smin"),
        ["15"] = new(@"repeated [1-9]\d* of .* Yours repeated 0 of"),
        ["15-machine"] = new(@"repeated 0 of .* same number [1-9]"),
        ["16"] = new(@"left 0 operations .* gave [1-9]\d* old values\..* it gave 0 old values, but left [1-9]"),
    };

    /// <summary>A lesson has none of the engineer's controls and words, and its picture fits the screen.</summary>
    private static async Task AssertCalmAsync(IPage page)
    {
        await Expect(page.Locator("[name=seed]:visible, [name=system]:visible, #speed:visible, aside:visible"))
            .ToHaveCountAsync(0);
        Assert.DoesNotMatch("(?i)undecided|undefined|NaN|Infinity|epoch",
            await page.Locator("main").InnerTextAsync());
        foreach (var part in await page.Locator(
            ":is(#view, #stage, #bar, #drawing, #block, .pair > section):visible").AllAsync())
            Assert.InRange(
                await part.EvaluateAsync<double>("part => part.getBoundingClientRect().bottom + scrollY"), 0, 900);
    }

    /// <summary>The point of a lesson is in its picture, after the step with this number.</summary>
    private static async Task AssertPictureAsync(IPage page, string id, int step)
    {
        var view = page.Locator("#view");
        switch (id, step)
        {
            case ("1", 1):
                await GoToTheEndAsync(page);
                await UntilSceneAsync(
                    page, $"[...scene.values?.values() ?? []].filter(value => value.text === '{Word}').length === 5");
                await UntilSceneAsync(page, "[...scene.timers.values()].filter(left => left > 0).length === 4");
                break;
            case ("1-sharding", 1):
                // Only the new node has keys that have moved.
                await Expect(view.Locator("li:has(.moved) b")).ToHaveTextAsync([new Regex("^n4: ")]);
                break;
            case ("1-dns", 1):
                await Expect(view.Locator("li span")).ToContainTextAsync(
                    ["What is the address", "Ask a server of test.", "Ask a server of example", "It is "]);
                break;
            case ("1-mail", 1):
                await Expect(view.Locator(".queues p")).ToContainTextAsync(["d1.test", "d2.test", "d3.test"]);
                break;
            case ("4-ddos", 1):
                await Expect(view.Locator(".queues b")).ToHaveTextAsync([new Regex(@"\d{3} req"), new(@"^\d req")]);
                break;
            case ("5-loss", 1):
                await Expect(view.Locator(".halves > :first-child .misplaced").First).ToBeVisibleAsync();
                await Expect(view.Locator(".halves > :last-child .repeated").First).ToBeVisibleAsync();
                await Expect(view.Locator(".halves > :last-child > :last-child i"))
                    .ToHaveTextAsync(Enumerable.Range(1, 10).Select(static number => $"{number}"));
                break;
            case ("1", 3):
                await Expect(page.Locator("#story")).ToContainTextAsync("takes over as leader");
                break;
            case ("2-restart", 1):
                // The answer has the figure of the table.
                await Expect(page.Locator("#lesson .says"))
                    .ToContainTextAsync($"{await page.Locator("tbody .no-answer").First.InnerTextAsync()} operations");
                break;
            case ("4", 1):
                await Expect(view.Locator("b")).ToHaveTextAsync(
                    ["Cut off", "Write", "Crash", "The write is gone"]);
                await Expect(view.Locator("span")).ToContainTextAsync(["2.15 s", "2.30 s", "2.45 s", @"reads ""old"""]);
                await UntilSceneAsync(page, "`${[...scene.values.values()].map(one => one.text)}` === 'new,old,old'");
                break;
            case ("4", 2):
                await Expect(view.Locator("b")).ToHaveTextAsync(["Cut off", "Crash", "Write", "Nothing is lost"]);
                break;
            case ("5-tunnel", 2):
                await Expect(view.Locator("b").Last).ToHaveTextAsync("n2 refuses it");
                await Expect(view.Locator("code").Nth(1)).Not.ToContainTextAsync("Ada");
                break;
            case ("6", 3):
                await Expect(view).ToContainTextAsync(@"takes ""dog"", but the last write was ""cat""");
                await Expect(view.Locator(".histories .wrong")).ToHaveTextAsync("History of c4: owl → dog");
                await Expect(view.Locator(".histories :not(.wrong) b")).ToHaveTextAsync("owl → cat");
                Assert.Equal(["n1", "n2"], await page.EvaluateAsync<string[]>("window.stage.scene.liars"));
                break;
            case ("7", 2 or 3):
                await Expect(view.Locator(".halves > div").Last).ToContainTextAsync(
                    new Regex($@"99\.99%: {(step == 2 ? "met" : "missed")}.*99\.9%: kept(?! so far)"));
                break;
            case ("8", 1):
                await Expect(page.Locator(".chat .typed")).ToHaveCountAsync(2);
                await page.Locator("#when").FillAsync("22.5");
                await Expect(page.Locator(".chat").First).ToContainTextAsync("No answer for");
                await Expect(page.Locator(".chat .typed").First.Locator("small")).Not.ToBeEmptyAsync();
                await Expect(page.Locator(".chat .typed").Last).ToHaveTextAsync($"u1 {Typed}");
                break;
            case ("9", 1):
                await Expect(page.Locator("#drawing text.choice")).ToHaveTextAsync(["Monday is chosen"]);
                await Expect(page.Locator("#drawing text.shared")).ToContainTextAsync("is in both majorities");
                Assert.Equal(0, await page.Locator("#drawing").EvaluateAsync<int>("drawing => drawing.scrollLeft"));
                break;
            case ("9", 2):
                await Expect(page.Locator("#drawing text.choice"))
                    .ToHaveTextAsync(["Monday is chosen", "Friday is chosen"]);
                await Expect(page.Locator("[data-is=chosen]").First).ToHaveTextAsync("Monday and Friday");
                break;
            case ("9-log", 1):
                await GoToTheEndAsync(page);
                await Expect(view.Locator(".slots i:nth-of-type(5)")).ToHaveCountAsync(3);
                break;
            case ("14", 3):
                await PlayToTheEndAsync(page);
                await Expect(view.Locator("strong")).ToHaveTextAsync([new Regex("^never$"), new(@"\s(min|h)$")]);
                break;
            case ("10", 1):
                Assert.Equal(2, await page.EvaluateAsync<int>(
                    "[...window.stage.scene.leases.values()].filter(left => left > 0).length"));

                // The client c1 is on the island of n2, and c2 on the other one.
                await UntilSceneAsync(page, "`${['n2', 'c1', 'n1', 'n3', 'c2'].map(host => "
                    + "places.get(host)[0] < window.stage.width / 2)}` === 'true,true,false,false,false'");
                break;
            case ("10", 4):
                await Expect(view).ToContainTextAsync("units ahead of");
                break;
            case ("11", 1):
                await Expect(view.Locator(".names i")).ToHaveCountAsync(110);
                break;
            case ("12", 2):
                await Expect(page.Locator("#block")).ToContainTextAsync("Block 5 still holds the old one");
                await Expect(page.Locator("#block .torn b")).ToHaveTextAsync("Block 5");
                break;
            case ("11", 4):
                await Expect(page.Locator("#tree .kind-left .small")).ToHaveTextAsync("payment");
                break;
            case ("13", 1):
                await Expect(view).ToContainTextAsync("Your payment was mined again");
                await Expect(page.Locator("#tree .small")).ToHaveTextAsync(["payment", "payment"]);
                break;
            case ("13", 2 or 3):
                await Expect(view).ToContainTextAsync("the payment to n2 is gone for good");
                await Expect(page.Locator("#tree .kind-second .small")).ToHaveTextAsync("double spend");
                await Expect(page.Locator("#tree .kind-left").First).ToBeInViewportAsync();
                break;
            case ("15", 2):
                await Expect(view.Locator(".bits")).ToHaveCountAsync(2);
                await UntilSceneAsync(page, "[...scene.pulses.values()].includes('old')");
                break;
        }
    }

    /// <summary>Waits until the scene on the stage meets a condition.</summary>
    private static Task<IJSHandle> UntilSceneAsync(IPage page, string condition) =>
        page.WaitForFunctionAsync($"() => {{ const {{ scene, places }} = window.stage; return {condition}; }}");
}
