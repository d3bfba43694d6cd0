using AngleSharp.Dom;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Workloads.Sources.Forms;

/// <summary>A form that posts, or a link or button that a script turns into one.</summary>
internal sealed class WebForm
{
    /// <summary>The number of ways in which it is filled in.</summary>
    public const int Styles = 4;

    private const int MaxInputs = 400;

    private readonly List<Input> _inputs = [];
    private string _target = "", _method = "POST";
    private string? _token;
    private bool _isMultipart;

    private WebForm(SitePage page) => Page = page;

    public SitePage Page { get; }

    /// <summary>Gets the method that the application sees, and the route.</summary>
    public string Operation { get; private set; } = "";

    public int Size => _inputs.Count;

    /// <summary>Gets whether it is more than a button.</summary>
    public bool HasChoices => _inputs.Exists(static input => input.Type is not ("hidden" or "submit" or "button"));

    public int Passwords => _inputs.Count(static input => input.Type == "password");

    /// <summary>Gets the number of its fields for text.</summary>
    public int Texts => _inputs.Count(static input => input.IsText);

    public bool AsksOnlyForEmail => Texts == 1 && _inputs.Exists(static input => input.Type == "email");

    /// <summary>Gets whether it takes anything that the application could find invalid, apart from choices.</summary>
    public bool TakesInput => Texts + Passwords > 0 || _inputs.Exists(static input => input.Type is "file" or "number");

    /// <summary>Gets whether it probably makes a new object: its first text is still empty.</summary>
    public bool Creates => _inputs.Find(static input => input.IsText) is var first && Operation.Split(' ')[0] switch
    {
        "POST" => first is null or { Value: "" },
        "PUT" => first?.Type == "textarea",
        _ => false,
    };

    /// <summary>Gets the fixed fields that tell one target what to do, such as <c>action=add</c>.</summary>
    private string Purpose => string.Join('&', _inputs.Where(static input => input.Type is "hidden" or "submit")
        .Select(static input => $"{input.Name}={input.Value}").Where(FormNames.IsCommand).Take(2));

    public static IEnumerable<WebForm> In(SitePage page, Page html)
    {
        var token = FormNames.TokenPaths.FirstOrDefault(path => html.Find(path) is not null);
        var elements = html.Document.QuerySelectorAll(FormNames.Selector);
        foreach (var element in elements.Take(MaxInputs))
        {
            var attribute = FormNames.TargetAttributes.FirstOrDefault(element.HasAttribute, "action");
            if (Site.TargetOf(element.GetAttribute(attribute) ?? "", page.Reply) is not { } target) continue;
            var form = new WebForm(page)
            {
                _target = page.Refer(target, html, element, attribute),
                _method = attribute.Split('-') is ["hx", var verb] ? verb.ToUpperInvariant() : "POST",
                _token = token is null ? null : Expressions.OfBody(page.Step.Name, token),
                _isMultipart = element.GetAttribute("enctype") == "multipart/form-data",
            };
            form.ReadInputs(element, html);
            var method = form._inputs.Find(static input => input.Name == "_method")?.Value ?? form._method;
            form.Operation = $"{method.ToUpperInvariant()} {SiteMap.RouteOf(target)}";
            yield return form;
        }
    }

    /// <summary>Makes it an operation of its own, if another form posts to its target with another purpose.</summary>
    public void SetApartFrom(WebForm other)
    {
        if (Purpose is "" || Purpose == other.Purpose) return;
        Operation += (Operation.Contains('?', StringComparison.Ordinal) ? '&' : '?') + Purpose;
    }

    /// <summary>Chooses its values. Style 0 has the texts, and each later one makes more or other choices.</summary>
    /// <remarks>The format is that of the plain fields of text whose names say nothing.</remarks>
    public List<(string Name, string Value, bool IsFile)> FieldsFor(
        int style, SampleValues values, Account? account = null, string? format = null)
    {
        var oldPassword = Passwords > 2 ? account?.OldPassword : null;
        var fields = new List<(string Name, string Value, bool IsFile)>();
        foreach (var input in _inputs)
        {
            var isTaken = fields.Exists(other => other.Name == input.Name && other.Value is not "");
            var meaning = input.Type == "email" ? input.Type : input.Name;
            var value = input.IsText || input.Type == "password" ? account?.ValueOf(meaning) : null;
            if (input.Type == "password" && oldPassword is not null) (value, oldPassword) = (oldPassword, null);
            var isVague = input.Type == "text" && !SampleValues.IsFreeText(input.Name);
            var typed = isVague && format is not null ? input with { Type = format } : input;
            value ??= typed.ValueFor(style, isTaken, values, isNew: Creates);
            if (value is not null) fields.Add((input.Name, value, input.Type == "file"));
        }

        return fields;
    }

    /// <summary>Gets its request with the values of <see cref="FieldsFor"/>.</summary>
    public Step Fill(Site site, int style, Account? account = null, string? format = null)
    {
        var fields = FieldsFor(style, site.Explorer.Values, account, format);
        var hasFile = _isMultipart && fields.Exists(static input => input.IsFile);
        List<(string, string)> headers =
        [
            .. site.Headers.Where(static header => header.Name != "Origin" && !TokenNames.IsCsrf(header.Name)),
            ("Content-Type", hasFile ? FormBody.MultipartType : FormBody.UrlEncodedType), ("Origin", site.OwnOrigin),
        ];
        if (_token is not null) headers.Add(("X-CSRF-Token", _token));
        return site.Request(_method, _target, Operation.Split(' ')[^1]) with
        {
            Operation = Operation,
            Headers = headers,
            Body = hasFile
                ? FormBody.Multipart(fields)
                : FormBody.UrlEncoded(fields.Select(static one => (one.Name, one.Value))),
        };
    }

    private void ReadInputs(IElement form, Page html)
    {
        if ((form.GetAttribute("data-method") ?? form.GetAttribute("data-turbo-method")) is { } method)
            _inputs.Add(new Input("_method", "hidden", method));
        foreach (var element in form.QuerySelectorAll("input, textarea, select, button").Take(MaxInputs))
        {
            var name = element.GetAttribute("name") ?? "";
            var type = element.GetAttribute("type")?.ToLowerInvariant()
                ?? element.LocalName switch { "input" => "text", "button" => "submit", var tag => tag };
            var isLaterButton = type == "submit" && _inputs.Exists(static input => input.Type == "submit");
            if (element.HasAttribute("disabled") || isLaterButton || (name is "" && type != "submit")) continue;

            var value =
                type == "textarea" ? element.TextContent : ValueOf(element.QuerySelector("[selected]") ?? element);
            if (type == "hidden" && (ValueShapes.HasRandomPart(value) || FormNames.IsFresh(name)))
                value = Expressions.OfBody(Page.Step.Name, $"{html.PathOf(form)}//input[@name='{name}']/@value");
            if (type == "file")
                value = SampleFiles.ExtensionFor($"{element.GetAttribute("accept")} {form.TextContent}");
            var isUpload = type == "file" && form.QuerySelector("input[type=text], textarea") is null;
            _inputs.Add(new Input(name, type, value)
            {
                Options = [.. element.QuerySelectorAll("option:not([disabled])").Select(ValueOf).Take(3)],
                IsChecked = element.HasAttribute("checked"),
                IsRequired = element.HasAttribute("required") || isUpload,
                IsFixed = element.HasAttribute("readonly"),
                IsMainText = type == "textarea" && form.QuerySelectorAll("textarea").Length == 1,
            });
        }

        static string ValueOf(IElement element) =>
            element.GetAttribute("value") ?? (element.LocalName == "option" ? element.TextContent.Trim() : "");
    }

    private sealed record Input(string Name, string Type, string Value)
    {
        public IReadOnlyList<string> Options { get; init; } = [];

        public bool IsChecked { get; init; }

        public bool IsRequired { get; init; }

        public bool IsFixed { get; init; }

        /// <summary>Gets whether it is the only long text of its form, and so is prose whatever its name is.</summary>
        public bool IsMainText { get; init; }

        public bool IsText => Type is "text" or "textarea" or "email" or "url";

        /// <returns>The value; null if a browser would not send the field.</returns>
        public string? ValueFor(int style, bool isTaken, SampleValues values, bool isNew) => Type switch
        {
            "button" or "reset" or "image" => null,
            "hidden" or "submit" => Name is "" ? null : Value,
            "checkbox" or "radio" => IsChecked || ((IsRequired || style == 2) && !isTaken) ? Checked : null,
            "select" when Value is "" =>
                Options.FirstOrDefault(option => option is not "" || (style is 0 or 3 && !IsRequired)),
            "select" => Value,
            "file" => IsRequired || style == 2 ? $"{values.Next()}.{Value}" : null,
            "number" when Value is "" && style > 0 => "1",
            _ => IsToFill(style, isNew) ? values.Typical(Name, Type) ?? values.Next() : Value,
        };

        private string Checked => Value is "" ? "on" : Value;

        /// <summary>An edit changes the texts, but not the name by which its object or its user is found.</summary>
        private bool IsToFill(int style, bool isNew)
        {
            var isKey = FormNames.IsKey(Name);
            if (IsMainText && !IsFixed && style == 0) return true;
            if (Value is not "") return SampleValues.IsFreeText(Name) && !IsFixed && !isKey && style < 3;
            if (Type == "password") return IsRequired || isNew || style == 2;
            return IsRequired || SampleValues.IsFreeText(Name) || Type == "number" || FormNames.IsHours(Name)
                || style == 2;
        }
    }
}
