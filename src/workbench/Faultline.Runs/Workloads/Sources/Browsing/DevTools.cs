using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Programs;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>The browser has crashed, or does not respond. The message says which, after the word "browser".</summary>
internal sealed class BrowserException(string message) : Exception(message);

/// <summary>Speaks the Chrome DevTools Protocol with a simulated browser, over its pipe.</summary>
internal sealed class DevTools(PipedProgram browser) : IDisposable
{
    /// <summary>Computing takes no virtual time, so only a page that never yields needs this long.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    /// <summary>No single command may take more counted work.</summary>
    private const long MaxWorkOfCall = 60 * ProgramWork.PerSecond;

    private static readonly JsonSerializerOptions Unescaped =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private int _lastId;

    /// <summary>Gets or sets the session of the page; null while commands go to the browser itself.</summary>
    public string? SessionId { get; set; }

    /// <summary>Gets or sets what takes the name and the parameters of each event.</summary>
    public Action<string, JsonElement>? OnEvent { get; set; }

    /// <summary>Gets or sets what is called several times in each second.</summary>
    public Action? OnTick { get; set; }

    public DateTimeOffset Date => browser.Date;

    public long Work => browser.Work;

    /// <summary>Sends a command, and does not wait for its result.</summary>
    /// <returns>Its id.</returns>
    public int Send(string method, JsonObject parameters)
    {
        var message = new JsonObject { ["id"] = ++_lastId, ["method"] = method, ["params"] = parameters };
        if (SessionId is not null) message["sessionId"] = SessionId;
        browser.Write(Encoding.UTF8.GetBytes(message.ToJsonString(Unescaped) + '\0'));
        return _lastId;
    }

    /// <summary>Sends a command, and handles the events until its result.</summary>
    /// <returns>The result; null if the browser refuses the command, as during a navigation.</returns>
    /// <exception cref="BrowserException">No result comes.</exception>
    public JsonElement? Call(string method, JsonObject parameters)
    {
        var id = $"{Send(method, parameters)}";
        var (end, maxWork) = (Date + Patience, Work + MaxWorkOfCall);
        while (Receive(end, maxWork) is { } message)
            if (message.Member("id")?.Text() == id)
                return message.Member("result");
        throw new BrowserException("does not respond");
    }

    /// <summary>Handles the events for some time.</summary>
    public void Wait(TimeSpan time)
    {
        var (end, maxWork) = (Date + time, Work + MaxWorkOfCall);
        while (Receive(end, maxWork) is not null)
        {
            // Nobody waits for these results.
        }
    }

    public void Dispose() => browser.Dispose();

    /// <returns>The next message; null at a limit.</returns>
    private JsonElement? Receive(DateTimeOffset end, long maxWork)
    {
        var output = browser.Output;
        while (!output.Contains(0))
        {
            if (browser.HasEnded) throw new BrowserException($"has exited ({LastWords()})");
            if (Date >= end || Work > maxWork) return null;
            var before = output.Count;
            browser.RunUntil(() => output.Count > before || Work > maxWork, Date + Tick < end ? Date + Tick : end);
            if (output.Count == before) OnTick?.Invoke();
        }

        var length = output.IndexOf(0);
        var message = JsonText.Parse(Encoding.UTF8.GetString([.. output[..length]])) ?? default;
        output.RemoveRange(0, length + 1);
        if (message.Member("method")?.Text() is { } name) OnEvent?.Invoke(name, message.Member("params") ?? default);
        return message;
    }

    private string LastWords() =>
        Page.OneLine(browser.LastError) is [_, ..] words ? Page.Excerpt(words, longest: 160) : "without a message";
}
