using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Sources.Browsing;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>The decisions of a walk, without a browser.</summary>
public sealed class BrowsingTests : IDisposable
{
    private const string Origin = "http://localhost";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("faultline-browsers-");

    [Theory]
    [InlineData(0, false, false, 10, true)]
    [InlineData(30, true, true, 10, true)]
    [InlineData(3, false, false, 500_000, true)]
    [InlineData(3, false, false, 5_000, false)]
    [InlineData(3, false, true, 500_000, false)]
    [InlineData(8, false, false, 500_000, false)]
    public void A_browser_starts_only_if_much_is_left(
        int writes, bool isLockedOut, bool isDescribed, int scripts, bool starts) =>
        Assert.Equal(starts, SiteWalk.IsWorthIt(writes, isLockedOut, isDescribed, () => scripts));

    [Fact]
    public void Other_tests_have_no_browser() => Assert.Equal(new BrowserFile(null, null), BrowserFile.Find());

    [Fact]
    public void A_snap_is_passed_over_and_a_lack_has_its_remedy()
    {
        var folder = _folder.FullName;
        File.WriteAllText($"{folder}/chromium", "#!/bin/sh\nexec /snap/bin/chromium \"$@\"");

        Assert.Contains("apt install", BrowserFile.Find(null, folder).Lack);
        Assert.Contains("FAULTLINE_BROWSER names mine", BrowserFile.Find("mine", folder).Lack);
        File.WriteAllText($"{folder}/chromium-browser", "#!/bin/sh");
        Assert.Equal($"{folder}/chromium-browser", BrowserFile.Find("", $"relative:{folder}").Path);
    }

    [Fact]
    public void An_update_behind_a_link_is_another_browser()
    {
        var (file, link) = ($"{_folder.FullName}/real", $"{_folder.FullName}/chromium");
        File.WriteAllText(file, "1");
        File.CreateSymbolicLink(link, file);
        var before = BrowserFile.Find(link, "").Identity;

        File.SetLastWriteTimeUtc(file, DateTime.UnixEpoch);

        Assert.Distinct([before, .. new[] { link, "none", "" }.Select(name => BrowserFile.Find(name, "").Identity)]);
    }

    [Theory]
    [InlineData("/notes", "/tags", true)]
    [InlineData("/admin/#/notes", "/admin/#/tags", true)]
    [InlineData("/", "/admin/#/tags", false)]
    [InlineData("/admin/#/notes", "/blog", false)]
    public void A_router_that_uses_the_fragment_knows_no_other_path(string from, string to, bool routes) =>
        Assert.Equal(routes, new PageView(Origin + from, [new(0, ControlRole.Button, "")]).CanRouteTo(Origin + to));

    [Fact]
    public void A_menu_is_opened_again_for_each_of_its_items_and_no_link_leaves_the_site()
    {
        Control menu = new(0, ControlRole.Button, "Menü");
        Control away = new(1, ControlRole.Link, "New") { Link = "http://other/" };
        Control[] items = [new(2, ControlRole.Item, "Eins"), new(3, ControlRole.Item, "Zwei")];
        var chooser = new Chooser(Origin);
        var clicks = new List<string>();

        chooser.See(new(Origin, [menu, away]));
        while (clicks.Count < 9 && chooser.NextControl() is { } control)
        {
            clicks.Add(control.Name);
            chooser.NoteClick(control);
            chooser.See(new(Origin, control == menu ? [menu, away, .. items] : [menu, away]));
        }

        Assert.Equal(["Menü", "Eins", "Menü", "Zwei"], clicks);
        Assert.Null(chooser.NextPage());
    }

    [Fact]
    public void A_button_without_a_name_that_typing_enables_sends_the_form()
    {
        Control field = new(0, ControlRole.Text, "Titel"), back = new(1, ControlRole.Button, "Zurück");
        var icon = new Control(5, ControlRole.Button, "");

        var submits = FormChoices.SubmitsOf(
            field, new(Origin, [field, back, icon with { IsDisabled = true }]), new(Origin, [field, back, icon]));

        Assert.Equal(icon.Key, submits.First().Key);
    }

    [Fact]
    public void An_account_that_one_form_has_made_is_the_first_at_the_next()
    {
        Account usual = new("admin", "admin", "admin"), invented = new("ann", "ann@example.com", "secret");
        var keys = new KeyRing([], [usual], invented);

        Assert.Equal([invented, usual, null], Enumerable.Range(0, 3).Select(_ => keys.Next("login", fields: 2)));
        keys.Accept(keys.Next("sign-up", fields: 4)!);
        Assert.Equal(invented, keys.Next("login", fields: 2));
    }

    [Theory]
    [InlineData("The administrator's username is: boss\nIts password is still the default: k3y-k3y", "boss k3y-k3y")]
    [InlineData("Login with username: admin  password: x7Fq2\nready", "admin x7Fq2")]
    [InlineData("User 'ann' initialized with a generated password: 'x7Fq2'", "ann x7Fq2")]
    [InlineData("warning: password is weak: change it soon", null)]
    public void An_account_is_found_in_a_log(string log, string? account) =>
        Assert.Equal(account, AccountNames.PrintedIn(log) is var (user, password) ? $"{user} {password}" : null);

    public void Dispose() => _folder.Delete(recursive: true);
}
