using System.Reflection;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>The machine's own Chromium, driven by Playwright: no browser is downloaded.</summary>
public class Chromium : IAsyncLifetime
{
    /// <summary>
    /// The timeout of expected events, in milliseconds: it takes seconds to notice that a server is gone, and machines are busy.
    /// </summary>
    public const float Patience = 60_000;

    /// <summary>The timeout of a test, in milliseconds: a script that never returns has no timeout of its own.</summary>
    public const int Limit = 600_000;

    private const string Shell = "/usr/bin/chromium-headless-shell";

    private static readonly string[] Places = ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"];

    private static readonly string[] Arguments =
    [
        "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
        "--disable-sync",
    ];

    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>Whether the headless shell is enough. It needs less processor time than the whole browser.</summary>
    protected virtual bool MayUseShell => true;

    private string? Place => MayUseShell && File.Exists(Shell) ? Shell : Places.FirstOrDefault(File.Exists);

    public async ValueTask InitializeAsync()
    {
        if (Place is not { } place) return;

        // Use the driver in the package's folder: a copy would add 136 MB to the output.
        var package = typeof(Chromium).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(static entry => entry.Key == "PlaywrightPackage").Value;
        Environment.SetEnvironmentVariable("PLAYWRIGHT_DRIVER_SEARCH_PATH", package);
        _playwright = await Playwright.CreateAsync().WaitAsync(TimeSpan.FromMilliseconds(Patience));
        Assertions.SetDefaultExpectTimeout(Patience);
        _browser = await _playwright.Chromium.LaunchAsync(new() { ExecutablePath = place, Args = Arguments });
    }

    /// <summary>Opens a file in a new page without network. Skips the test if Chromium is not installed.</summary>
    public async Task<OpenPage> OpenAsync(string file, bool script = true)
    {
        var context = await NewContextAsync(new() { Offline = true, JavaScriptEnabled = script, ViewportSize = new() { Width = 1200, Height = 900 } });
        var page = new OpenPage(await context.NewPageAsync());
        await page.GoAsync(file);
        return page;
    }

    /// <summary>Creates a separate browser profile, like that of another user. Skips the test if Chromium is not installed.</summary>
    public async Task<IBrowserContext> NewContextAsync(BrowserNewContextOptions options)
    {
        Assert.SkipWhen(_browser is null, $"there is no Chromium at {string.Join(", ", Places)}: install it, on Debian with apt-get install chromium");
        return await _browser!.NewContextAsync(options);
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null) await _browser.CloseAsync().WaitAsync(TimeSpan.FromMilliseconds(Patience));
        _playwright?.Dispose();
        GC.SuppressFinalize(this);
    }
}

/// <summary>For pages that lock the pointer: in the headless shell, a locked mouse does not move.</summary>
public sealed class WholeChromium : Chromium
{
    protected override bool MayUseShell => false;
}
