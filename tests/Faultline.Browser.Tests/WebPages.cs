using Faultline.Web;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>
/// Pages of the workbench that a test opens, each in a separate profile. They close with the test, because their animations take processor
/// time.
/// </summary>
internal sealed class WebPages(Chromium chromium) : IAsyncDisposable
{
    private readonly List<IBrowserContext> _contexts = [];
    private DirectoryInfo? _folder;

    /// <summary>The errors of the pages' scripts and consoles.</summary>
    public List<string> Complaints { get; } = [];

    public async Task<IPage> OpenAsync(WebWorkbench web, string path, ColorScheme scheme, int width, bool moves = false)
    {
        var page = await NewPageAsync(scheme, width, moves);
        await page.GotoAsync(web.Address.ToString());
        await page.GotoAsync(new Uri(web.Address, path).ToString());
        return page;
    }

    /// <summary>Saves a page as a file, stops the server, and opens the file without a network.</summary>
    /// <param name="path">The address of the page.</param>
    /// <param name="findPanel">Leads to the part of the page that has the button.</param>
    public async Task<IPage> SaveAsync(string path, Func<IPage, Task<ILocator>> findPanel)
    {
        _folder ??= Directory.CreateTempSubdirectory("faultline-");
        var file = Path.Combine(_folder.FullName, "saved.html");
        await using (var web = await WebWorkbench.StartAsync(port: 0, TestContext.Current.CancellationToken))
        {
            var live = await OpenAsync(web, path, ColorScheme.Light, width: 1280);
            var button = (await findPanel(live)).GetByRole(AriaRole.Button, new() { Name = "Save as web page" });
            await (await live.RunAndWaitForDownloadAsync(() => button.ClickAsync(), new() { Timeout = Chromium.Limit })).SaveAsAsync(file);
            await live.CloseAsync();
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"the file has {new FileInfo(file).Length >> 10} kB");
        var page = await NewPageAsync(ColorScheme.Light, width: 1280, moves: false);
        await page.Context.SetOfflineAsync(true);
        await page.GotoAsync(new Uri(file).AbsoluteUri);
        await page.Locator("main").WaitForAsync();
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var context in _contexts) await context.CloseAsync();
        _folder?.Delete(recursive: true);
    }

    private async Task<IPage> NewPageAsync(ColorScheme scheme, int width, bool moves)
    {
        var context = await chromium.NewContextAsync(new()
        {
            ColorScheme = scheme,
            ReducedMotion = moves ? ReducedMotion.NoPreference : ReducedMotion.Reduce,
            ViewportSize = new() { Width = width, Height = 900 },
        });
        context.SetDefaultTimeout(Chromium.Patience);
        _contexts.Add(context);
        var page = await context.NewPageAsync();
        page.Console += (_, message) =>
        {
            if (message.Type is "error" or "warning") Complaints.Add($"console: {message.Text}");
        };
        page.PageError += (_, error) => Complaints.Add($"script: {error}");
        return page;
    }
}
