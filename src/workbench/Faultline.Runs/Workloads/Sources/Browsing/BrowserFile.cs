using Faultline.Programs;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>The machine's Chromium or Chrome.</summary>
/// <param name="Path">Its file; null if there is none to use.</param>
/// <param name="Lack">Why there is none, and the remedy; null if there is one, or the user wants none.</param>
internal sealed record BrowserFile(string? Path, string? Lack)
{
    /// <summary>Names the browser, or is <see cref="None"/>.</summary>
    public const string Variable = "FAULTLINE_BROWSER";

    public const string None = "none";

    /// <summary>The shells come first, because they need half of the time.</summary>
    private static readonly string[] Names =
    [
        "chromium-headless-shell", "chrome-headless-shell", "google-chrome-stable", "google-chrome", "chromium",
        "chromium-browser",
    ];

    /// <summary>Gets or sets what the tests of this flow use in the place of the variable.</summary>
    public static AsyncLocal<string?> Override { get; } = new();

    /// <summary>Gets what changes when a browser is installed, updated, removed or turned off.</summary>
    /// <remarks>A package gives the script that starts its browser a new time with each version.</remarks>
    public string Identity
    {
        get
        {
            if (Path is null) return Lack ?? None;
            var file = new FileInfo(File.ResolveLinkTarget(Path, returnFinalTarget: true)?.FullName ?? Path);
            return FormattableString.Invariant($"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}");
        }
    }

    public static BrowserFile Find() => Find(
        Override.Value ?? Environment.GetEnvironmentVariable(Variable),
        Environment.GetEnvironmentVariable("PATH") ?? "");

    /// <param name="given">The value of the <see cref="Variable"/>; null or empty for any browser.</param>
    /// <param name="folders">The value of <c>PATH</c>.</param>
    public static BrowserFile Find(string? given, string folders)
    {
        if (given == None) return new(null, null);
        string[] names = given is null or "" ? Names : [given];
        var files = names.SelectMany(name => name.Contains('/')
            ? [System.IO.Path.GetFullPath(name)]
            : folders.Split(':').Where(System.IO.Path.IsPathRooted).Select(folder => $"{folder}/{name}"));
        if (files.FirstOrDefault(IsUsable) is { } path) return new(path, null);
        return new(null, given is null or ""
            ? "this machine has no Chromium or Chrome. Install one, as with `apt install chromium-headless-shell`, "
                + $"or set {Variable} to its path"
            : $"{Variable} names {Printable.Line(given)}, which is no program. Give it the path of Chromium or Chrome");
    }

    /// <summary>Gets the command that takes the protocol at its standard input and output.</summary>
    /// <param name="origin">The site that it treats as secure, as it would behind HTTPS.</param>
    public ProgramOptions CommandFor(string origin) => new("/bin/sh")
    {
        Folder = "/",
        Environment = new Dictionary<string, string>
        {
            ["PATH"] = "/usr/bin:/bin",
            ["HOME"] = "/tmp",
            ["LANG"] = "C.UTF-8",
            ["TZ"] = "UTC",
        },
        Arguments =
        [
            "-c", "exec \"$@\" 3<&0 4>&1 </dev/null >&2", "sh", Path!, "--headless", "--remote-debugging-pipe",
            "--user-data-dir=/tmp/faultline-browser", $"--unsafely-treat-insecure-origin-as-secure={origin}",

            // The simulation encloses it.
            "--no-sandbox", "--no-zygote", "--disable-dev-shm-usage", "--disable-crash-reporter", "--disable-breakpad",
            "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--disable-extensions", "--disable-default-apps", "--password-store=basic", "--mute-audio",

            // Fewer processes and fewer pixels.
            "--disable-gpu", "--in-process-gpu", "--disable-software-rasterizer", "--disable-site-isolation-trials",
            "--enable-features=NetworkServiceInProcess2", "--disable-features=BackForwardCache,Translate",
            "--force-device-scale-factor=0.5", "--window-size=1400,1000", "--force-prefers-reduced-motion",
            "--disable-smooth-scrolling", "--hide-scrollbars", "--lang=en-US",
        ],
    };

    /// <summary>A snap needs its daemon, which a simulation lacks. Ubuntu starts it through a short script.</summary>
    private static bool IsUsable(string path)
    {
        const int longestScript = 4 << 10;
        if (!File.Exists(path) || path.StartsWith("/snap/", StringComparison.Ordinal)) return false;
        try
        {
            using var file = File.OpenRead(path);
            var start = new byte[longestScript];
            return start.AsSpan(0, file.Read(start)).IndexOf("/snap/bin/"u8) < 0;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
