using Faultline.Cli.Tests.Experiments;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Real gunicorn and Chromium, which depend on the times of files and the flags of descriptors.</summary>
[Slow]
public sealed class WebToolTests : IDisposable
{
    private const string Modules = "/opt/faultline-playwright/node_modules";

    private readonly ComposeProject _project = new();

    [Theory]
    [InlineData("", false)]
    [InlineData("import time; time.sleep(999)", true)]
    public void Gunicorn_kills_only_a_worker_that_hangs(string start, bool isKilled)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/gunicorn"), "gunicorn is not installed");
        _project.Write("app.py", $"{start}\napplication = print\n");

        var outcome = _project.Command("run", "--", "timeout", "70", "/usr/bin/gunicorn", "app");

        var log = outcome.Output + outcome.Errors;
        Assert.Contains("Handling signal: term", log, StringComparison.Ordinal);
        Assert.Equal(isKilled, log.Contains("WORKER TIMEOUT", StringComparison.Ordinal));
    }

    /// <summary>The faulty server adds to its script at each start. Only a browser notices that.</summary>
    [Theory]
    [InlineData(">", 0)]
    [InlineData(">>", 1)]
    public void A_Playwright_test_is_the_probe(string redirection, int exitCode)
    {
        var browser = TestImage.Installed("chromium-headless-shell");
        Assert.SkipUnless(browser is not null && Directory.Exists(Modules), "Chromium or Playwright is not installed");
        new TestImage("localhost:1/box").WithShell("busybox").File("/www/index.html", """
            <script src="app.js"></script><button onclick="this.textContent = answer">Ask</button>
            """).Save(_project.Faultline.PathOf("images.tar"));
        _project.Write("compose.yaml", $"""
            services:
              web:
                image: localhost:1/box
                command: sh -c 'echo "const answer = 42" {redirection}/www/app.js; exec busybox httpd -f -h /www'
                ports: ["8080:80"]
            """);
        _project.Write("page.spec.js", $$"""
            const { test, expect } = require("{{Modules}}/@playwright/test");
            test.use({ launchOptions: { executablePath: "{{browser}}" } });
            test("the button answers", async ({ page }) => {
              await page.goto("http://localhost:8080/");
              await page.getByRole("button").click();
              expect(await page.textContent("button")).toBe("42");
            });
            """);

        var outcome = _project.Command(
            "test", "--json", "--threads", "1", "--only", "crash.web.3s", "--",
            "node", $"{Modules}/@playwright/test/cli.js", "test");

        Assert.Equal(exitCode, new TestOutcome(outcome, exitCode).Findings.Length);
    }

    public void Dispose() => _project.Dispose();
}
