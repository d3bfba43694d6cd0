using System.Text.Json;
using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>What a user can do with a control.</summary>
internal enum ControlRole
{
    /// <summary>It is no control for a screen reader, but the pointer becomes a hand over it.</summary>
    Pointer,
    Button,
    Link,
    Tab,

    /// <summary>An item of a menu or of a list of choices.</summary>
    Item,

    /// <summary>A checkbox, a switch or a radio button.</summary>
    Toggle,
    Text,

    /// <summary>The browser's own list of choices.</summary>
    Select,

    /// <summary>It opens a list of choices that the page draws.</summary>
    Chooser,
    File,
}

/// <summary>A control that a user could reach.</summary>
/// <param name="Index">Its number in the page's last look.</param>
/// <param name="Role">Its role.</param>
/// <param name="Name">Its label, its text, or the name of its icon.</param>
internal sealed partial record Control(int Index, ControlRole Role, string Name)
{
    /// <summary>Gets the type of an input or a button, such as <c>password</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>Gets what the source calls a field, and its placeholder.</summary>
    public string Hint { get; init; } = "";

    public string Value { get; init; } = "";

    /// <summary>Gets the URL of a link to another page; empty for any other control.</summary>
    public string Link { get; init; } = "";

    /// <summary>Gets the number of its form; -1 for none.</summary>
    public int Form { get; init; } = -1;

    /// <summary>Gets the title of its dialog; empty for none.</summary>
    public string Dialog { get; init; } = "";

    /// <summary>Gets the heading that tells it from others with its name.</summary>
    public string Section { get; init; } = "";

    /// <summary>Gets what the controls of one list have in common.</summary>
    public string Family { get; init; } = "";

    public bool IsDisabled { get; init; }

    public bool IsChecked { get; init; }

    public bool IsRequired { get; init; }

    public bool IsInvalid { get; init; }

    /// <summary>Gets whether it has the strong color of a main action.</summary>
    public bool IsPrimary { get; init; }

    /// <summary>Gets what stays the same when its page is drawn again, or shows another object.</summary>
    public string Key => field ??= Link is not ""
        ? $"link {PageView.PlaceOf(Link)}"
        : $"{ShapeOf(Dialog)}|{ShapeOf(Section)}|{Role}|{ShapeOf(Name)}";

    public bool IsPassword => Type == "password";

    public bool IsClickable => !IsDisabled && Role is not (ControlRole.Text or ControlRole.Select or ControlRole.File);

    /// <summary>Gets whether it takes data, and no search.</summary>
    public bool IsField => !IsDisabled && Role is ControlRole.Text or ControlRole.File
        && !ControlNames.OnlyShows($"{Type} {Name} {Hint}");

    /// <summary>Names it together with a page.</summary>
    public string SpotAt(string place) => $"{place} {Key}";

    public bool IsBeside(Control other) => (Dialog, Form) == (other.Dialog, other.Form);

    private static string ShapeOf(string text) => WordWithDigit.Replace(text, "*");

    [GeneratedRegex(@"\S*\d\S*")]
    private static partial Regex WordWithDigit { get; }
}

/// <summary>What a page offers at one moment.</summary>
internal sealed record PageView(string Url, IReadOnlyList<Control> Controls)
{
    /// <summary>Gets its URL without the ids.</summary>
    public string Place => field ??= Url is "" ? "" : PlaceOf(Url);

    /// <summary>Gets whether a dialog covers the rest of the page.</summary>
    public bool IsInDialog => Controls.Count > 0 && Controls.All(static control => control.Dialog is not "");

    /// <summary>Gets whether its scripts have asked for no data. The crawl of links has had such a page.</summary>
    public bool IsPlain { get; init; }

    /// <summary>Gets how many windows the page has tried to open.</summary>
    public int Windows { get; init; }

    /// <summary>Gets whether the page has sent a message over a WebSocket.</summary>
    public bool UsesWebSocket { get; init; }

    public static string PlaceOf(string url)
    {
        var fragment = url.Split('#', 2).ElementAtOrDefault(1)?.Split('?')[0].TrimEnd('/') ?? "";
        var routing = string.Join('&', PathNames.RoutingIn(url.Split('#')[0]));
        var route = Step.RouteOf(url) + (routing is "" ? "" : $"?{routing}");
        return route + (fragment is "" ? "" : $"#{Names.Stable(fragment)}");
    }

    /// <summary>Reads what the script in the page has returned.</summary>
    public static PageView Of(JsonElement look) =>
        new(TextOf(look, "url"), [.. (look.Member("controls")?.Items() ?? []).Select(ControlOf)])
        {
            Windows = NumberOf(look, "windows"),
            UsesWebSocket = IsSet(look, "usesWebSocket"),
        };

    /// <summary>Gets the same control in this view; null if it is gone.</summary>
    public Control? Find(Control earlier) => Controls.FirstOrDefault(control => control.Key == earlier.Key);

    /// <summary>Gets whether its router may lead to a URL. One that uses the fragment knows no other path.</summary>
    public bool CanRouteTo(string url)
    {
        if (url == Url || IsInDialog || Controls.Count == 0) return false;
        return !(url + Url).Contains('#') || url.Split('#')[0] == Url.Split('#')[0];
    }

    /// <summary>Names a control together with this page.</summary>
    public string SpotOf(Control control) => control.SpotAt(Place);

    /// <summary>Gets the controls of the form that has a field.</summary>
    public List<Control> FormOf(Control field) => [.. Controls.Where(field.IsBeside)];

    /// <summary>Gets the fields of the form that has a field.</summary>
    public List<Control> FieldsOf(Control field) => FormOf(field).FindAll(static control => control.IsField);

    private static Control ControlOf(JsonElement one) => new(NumberOf(one, "index"), RoleOf(one), TextOf(one, "name"))
    {
        Type = TextOf(one, "type"),
        Hint = TextOf(one, "hint"),
        Value = TextOf(one, "value"),
        Link = TextOf(one, "link"),
        Form = NumberOf(one, "form"),
        Dialog = TextOf(one, "dialog"),
        Section = TextOf(one, "section"),
        Family = TextOf(one, "family"),
        IsDisabled = IsSet(one, "disabled"),
        IsChecked = IsSet(one, "checked"),
        IsRequired = IsSet(one, "required"),
        IsInvalid = IsSet(one, "invalid"),
        IsPrimary = IsSet(one, "primary"),
    };

    private static ControlRole RoleOf(JsonElement control) =>
        Enum.TryParse<ControlRole>(TextOf(control, "role"), ignoreCase: true, out var role) ? role : default;

    private static string TextOf(JsonElement parent, string name) => parent.Member(name)?.Text() ?? "";

    private static bool IsSet(JsonElement parent, string name) => parent.Member(name)?.ValueKind == JsonValueKind.True;

    private static int NumberOf(JsonElement parent, string name) =>
        parent.Member(name) is { ValueKind: JsonValueKind.Number } value && value.TryGetInt32(out var number)
            ? number
            : 0;
}
