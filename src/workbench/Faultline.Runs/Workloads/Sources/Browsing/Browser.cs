using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Masking;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>What a browser remembers of a session, and where it is.</summary>
/// <param name="Url">The page.</param>
/// <param name="Cookies">The cookies, as the protocol has them.</param>
/// <param name="Storage">The local storage and the session storage; null for none.</param>
internal sealed record BrowserState(string Url, JsonArray Cookies, string? Storage);

/// <summary>One page of a simulated browser, with the actions of a user.</summary>
/// <remarks>Each method throws a <see cref="BrowserException"/> if the browser crashes or hangs.</remarks>
internal sealed class Browser : IDisposable
{
    private const int MaxLooks = 12, MaxEmptyLooks = 4;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private readonly DevTools _tools;
    private readonly Gateway _gateway;

    private Browser(DevTools tools, Gateway gateway)
    {
        _tools = tools;
        _gateway = gateway;
        tools.OnEvent = OnEvent;
        tools.OnTick = () => gateway.Proceed(tools);
    }

    public long Work => _tools.Work;

    private static string Script
    {
        get
        {
            using var reader = new StreamReader(typeof(Browser).Assembly.GetManifestResourceStream("page.js")!);
            return reader.ReadToEnd();
        }
    }

    /// <summary>Starts one whose requests all go to a gateway.</summary>
    public static Browser Start(BrowserFile file, Gateway gateway, CancellationToken cancellation)
    {
        var program = new PipedProgram(file.CommandFor(gateway.Origin), gateway.Date, cancellation);
        var browser = new Browser(new DevTools(program), gateway);
        try
        {
            browser.OpenPage();
            return browser;
        }
        catch
        {
            browser.Dispose();
            throw;
        }
    }

    /// <summary>Waits until the page is quiet and has its responses, and lists its controls.</summary>
    public PageView Look()
    {
        PageView? view = null;
        for (var (looks, empty) = (0, 0); looks < MaxLooks && empty < MaxEmptyLooks; looks++)
        {
            view = Run("look") is { } look ? PageView.Of(look) : null;
            if (view is { Controls.Count: > 0 } && !_gateway.IsBusy(_tools.Date)) break;
            if (view is { Controls.Count: 0 }) empty++;
            _tools.Wait(view is { Controls.Count: > 0 } ? Pause / 4 : Pause);
        }

        return view ?? new PageView("", []);
    }

    public void Wait(TimeSpan time) => _tools.Wait(time);

    public void Load(string url)
    {
        // A change of the fragment alone would load nothing. The old page stays for a moment after the result.
        if (url.Contains('#'))
        {
            _tools.Call("Page.navigate", new() { ["url"] = "about:blank" });
            _tools.Wait(Pause / 2);
        }

        _tools.Send("Page.navigate", new() { ["url"] = url });
        _tools.Wait(Pause);
    }

    /// <summary>Goes to a URL through the router of the page, if it has one.</summary>
    public void Route(string url) => Run("route", url);

    public void Click(Control control)
    {
        if (Run("point", control.Index)?.Items().ToList() is not [var x, var y]) return;
        foreach (var type in (string[])["mouseMoved", "mousePressed", "mouseReleased"])
        {
            var mouse = new JsonObject { ["type"] = type, ["x"] = JsonValue.Create(x), ["y"] = JsonValue.Create(y) };
            if (type != "mouseMoved") (mouse["button"], mouse["clickCount"]) = ("left", 1);
            _tools.Send("Input.dispatchMouseEvent", mouse);
        }

        _tools.Wait(Pause / 10);
    }

    public void Type(Control field, string text)
    {
        if (Run("focus", field.Index, text)?.ValueKind != JsonValueKind.True) return;
        _tools.Call("Input.insertText", new() { ["text"] = text });

        // Some pages listen only for keys.
        Press("End", code: 35);
    }

    public void PressEnter(Control field)
    {
        Run("refocus", field.Index);
        Press("Enter", code: 13, text: "\r");
    }

    public void PressEscape() => Press("Escape", code: 27);

    public void Choose(Control select) => Run("choose", select.Index);

    public void Upload(Control field, string name)
    {
        var file = SampleFiles.Of(name);
        Run("upload", field.Index, file.Name, file.Type, file.Text);
    }

    /// <summary>Gets the value of the header <c>Cookie</c> that a request to a URL would have.</summary>
    public string CookiesFor(string url)
    {
        var cookies = _tools.Call("Network.getCookies", new() { ["urls"] = new JsonArray(url) })?.Member("cookies");
        return string.Join(
            "; ", (cookies?.Items() ?? []).Select(static one => $"{one.Member("name")}={one.Member("value")}"));
    }

    public BrowserState Save(string url)
    {
        var cookies = _tools.Call("Network.getAllCookies", [])?.Member("cookies");
        return new(url, (cookies is { } all ? JsonArray.Create(all) : null) ?? [], Run("save")?.Text());
    }

    public void Restore(BrowserState state)
    {
        // Only a page of the site can write its storage, and none of the application's scripts must see that.
        Load(_gateway.BlankPage);
        if (state.Storage is { } storage) Run("restore", storage);
        _tools.Call("Network.clearBrowserCookies", []);
        _tools.Call("Network.setCookies", new() { ["cookies"] = state.Cookies.DeepClone() });
        Load(state.Url);
    }

    /// <summary>Gets a small JPEG of the page in Base64; null if it would show a secret.</summary>
    public string? TakePicture()
    {
        if (Run("conceal")?.Text() is not { } text || Mask.Text(text) != text) return null;
        var picture = _tools.Call("Page.captureScreenshot", new() { ["format"] = "jpeg", ["quality"] = 60 });
        return picture?.Member("data")?.Text();
    }

    public void Dispose() => _tools.Dispose();

    private void OpenPage()
    {
        var target = _tools.Call("Target.createTarget", new() { ["url"] = "about:blank" })?.Member("targetId")?.Text();
        var session = _tools.Call("Target.attachToTarget", new() { ["targetId"] = target, ["flatten"] = true });
        _tools.SessionId = session?.Member("sessionId")?.Text() ?? throw new BrowserException("opens no page");
        _tools.Call("Page.enable", []);
        _tools.Call("Inspector.enable", []);
        _tools.Call("Fetch.enable", []);
        _tools.Call("Page.setInterceptFileChooserDialog", new() { ["enabled"] = true });
        _tools.Call("Emulation.setFocusEmulationEnabled", new() { ["enabled"] = true });
        _tools.Call("Page.addScriptToEvaluateOnNewDocument", new() { ["source"] = Script });
    }

    /// <summary>Calls a function of the script in the page.</summary>
    /// <returns>Its result; null if it fails, or the page goes away meanwhile.</returns>
    private JsonElement? Run(string function, params JsonNode[] arguments)
    {
        var result = _tools.Call("Runtime.evaluate", new()
        {
            ["expression"] = $"faultline.{function}(...{new JsonArray(arguments).ToJsonString()})",
            ["awaitPromise"] = true,
            ["returnByValue"] = true,
        });
        return result?.Member("exceptionDetails") is null ? result?.Member("result")?.Member("value") : null;
    }

    private void Press(string key, int code, string text = "")
    {
        foreach (var type in (string[])["keyDown", "keyUp"])
        {
            _tools.Call("Input.dispatchKeyEvent", new()
            {
                ["type"] = type,
                ["key"] = key,
                ["code"] = key,
                ["windowsVirtualKeyCode"] = code,
                ["text"] = type == "keyDown" ? text : "",
            });
        }
    }

    private void OnEvent(string name, JsonElement parameters)
    {
        switch (name)
        {
            case "Fetch.requestPaused":
                _gateway.Serve(_tools, parameters);
                break;
            case "Page.javascriptDialogOpening":
                var answer = new JsonObject { ["accept"] = true, ["promptText"] = _gateway.Values.Next() };
                _tools.Send("Page.handleJavaScriptDialog", answer);
                break;
            case "Inspector.targetCrashed":
                throw new BrowserException("has crashed");
        }
    }
}
