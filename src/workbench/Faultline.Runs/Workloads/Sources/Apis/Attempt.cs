using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>The choices for the next request of an operation. It learns from the error of the last one.</summary>
/// <remarks>A field that the error names gets its next value. If it names none, the next stage begins.</remarks>
internal sealed class Attempt
{
    private const int MaxRepairsOfStage = 3, MaxServerErrors = 3;

    private static readonly (int Variant, BodyStyle Style)[] Stages =
    [
        (0, BodyStyle.Usual), (1, BodyStyle.Usual), (2, BodyStyle.Usual), (0, BodyStyle.Examples),
        (0, BodyStyle.Least), (0, BodyStyle.All), (3, BodyStyle.Least), (4, BodyStyle.Examples),
    ];

    private Dictionary<string, int> _blames = [];
    private int _stage, _repairs, _serverErrors;

    /// <summary>Gets which of several objects it refers to.</summary>
    public int Variant => Stages[_stage].Variant;

    public BodyStyle Style => Stages[_stage].Style;

    /// <summary>Gets the fields that errors have asked for, although the document may not have them.</summary>
    public List<string> Demanded { get; private init; } = [];

    /// <summary>Gets the values that the last error has listed as valid.</summary>
    public IReadOnlyList<string> Hints { get; private set; } = [];

    /// <summary>Gets the words of the first error that has missed an object. One may be that object's kind.</summary>
    public IReadOnlyList<string> Missed { get; private set; } = [];

    /// <summary>Gets the fields that are sent with a certain value, or are left out for null.</summary>
    public Dictionary<string, ApiValue?> Fixed { get; private init; } = [];

    /// <summary>Gets the format of each field for which an error has named one, or for which one is tried.</summary>
    public Dictionary<string, string> Formats { get; private init; } = [];

    /// <summary>Gets or sets whether fields take their values from <see cref="KnownObjects.Rows"/>.</summary>
    public bool UsesRows { get; set; }

    /// <summary>Gets the last request that has failed; null for none.</summary>
    public SentStep? Failure { get; private set; }

    /// <summary>
    /// Gets its error without what differs between requests; null if another step cannot be to blame.
    /// </summary>
    public string? Error => Failure is { Reply: var reply } && Page.StatusOf(reply) is not (0 or 404 or 405)
        ? SampleValues.Text.Replace(ValueShapes.Blur($"{reply.Status} {MessageOf(reply)}"), "")
        : null;

    /// <summary>Gets whether the server has said that it takes no such request now.</summary>
    public bool IsClosed => Failure?.Reply.Status is 423 or 503;

    /// <summary>Gets the field with a made-up text whose format the last error has refused; null for none.</summary>
    public string? Refused { get; private set; }

    public Attempt Copy() => new()
    {
        _stage = _stage,
        _blames = new(_blames),
        Demanded = [.. Demanded],
        Hints = Hints,
        Missed = Missed,
        Fixed = new(Fixed),
        Formats = new(Formats),
        UsesRows = UsesRows,
    };

    /// <summary>Gets a copy that has learned the same about the fields, and begins at the stage of a style.</summary>
    public Attempt In(BodyStyle style)
    {
        var copy = Copy();
        copy._stage = Array.FindIndex(Stages, stage => stage.Style == style);
        return copy;
    }

    /// <summary>Lets each field begin again with its first value.</summary>
    public void ForgetBlames() => _blames.Clear();

    /// <summary>Gets how many values of a field have been refused.</summary>
    public int BlamesOf(string name) => _blames.GetValueOrDefault(name);

    public bool Demands(string name) => Demanded.Exists(demanded => Nouns.Plain(demanded) == Nouns.Plain(name));

    /// <summary>Goes on to the next stage.</summary>
    /// <returns>False if there is none.</returns>
    public bool Advance()
    {
        if (_stage == Stages.Length - 1) return false;
        if (_repairs >= MaxRepairsOfStage) _blames.Clear();
        _stage++;
        _repairs = 0;
        return true;
    }

    /// <summary>Learns from a request that has failed.</summary>
    /// <param name="sent">The request with its reply.</param>
    /// <param name="fields">Its fields, each with its value, or with null if it was left out.</param>
    /// <param name="isGuessed">Whether no document lists the fields, so that any name in an error may be one.</param>
    /// <returns>Whether another request is worth a try.</returns>
    public bool Learn(SentStep sent, IReadOnlyList<(string Name, string? Value)> fields, bool isGuessed)
    {
        var (reply, status) = (sent.Reply, Page.StatusOf(sent.Reply));
        Failure = sent;
        Refused = null;
        if (status is 0 or 401 or 501 || (reply.IsFailure && ++_serverErrors == MaxServerErrors)) return false;
        var (message, demanded) = (MessageOf(reply), Demanded.Count);
        if (status == 404 && Missed.Count == 0) (Missed, _repairs) = (Nouns.WordsOf(message), 0);
        if (isGuessed && Demand(ErrorWords.MentionedIn(message), fields)) return true;
        var named = FieldsIn(message, fields);
        if (LearnFormat(message, named)) return true;
        if (_repairs == MaxRepairsOfStage || !Repair(message, fields, named)) return Advance();

        // Many servers name one missing field at a time.
        if (Demanded.Count == demanded) _repairs++;
        return true;
    }

    /// <summary>Leaves out the parts of an error that only give it its form, or repeat the request.</summary>
    private static string MessageOf(Reply reply)
    {
        if (JsonText.Parse(reply.Body) is null) return Page.Describe(reply);
        var leaves = JsonText.Leaves(reply.Body).Take(100).Where(static leaf => !ErrorWords.IsFrame(leaf.Path));
        var text = string.Join(
            ". ",
            leaves.Select(static leaf => ErrorWords.IsEnvelope(leaf.Path) ? leaf.Value : $"{leaf.Key} {leaf.Value}"));
        return text[..Math.Min(text.Length, 4_000)];
    }

    /// <returns>Whether any of the names is new.</returns>
    private bool Demand(IEnumerable<string> names, IReadOnlyList<(string Name, string? Value)> fields)
    {
        var missing = names
            .Where(name => !Demands(name) && !fields.Any(input => input.Value is not null && input.Name == name))
            .DistinctBy(Nouns.Plain).ToList();
        Demanded.AddRange(missing);
        return missing.Count > 0;
    }

    /// <summary>Gets the fields whose values or names an error has.</summary>
    private static List<(string Name, string? Value)> FieldsIn(
        string message, IReadOnlyList<(string Name, string? Value)> fields)
    {
        var words = $" {string.Join(' ', Nouns.WordsOf(message))} ";
        var named = fields.Where(
            input => input.Value is { Length: >= 6 } value && message.Contains(value, StringComparison.Ordinal))
            .ToList();
        if (named.Count == 0) named = [.. fields.Where(input => IsQuoted(input.Name))];
        return named.Count > 0 ? named : [.. fields.Where(input => IsIn(words, input.Name))];

        bool IsQuoted(string name) =>
            "'\"".Any(quote => message.Contains($"{quote}{name}{quote}", StringComparison.Ordinal));

        static bool IsIn(string words, string name) => Nouns.WordsOf(name) is [_, ..] own
            && (words.Contains($" {string.Join(' ', own)} ", StringComparison.Ordinal)
                || words.Contains($" {string.Concat(own)} ", StringComparison.Ordinal));
    }

    /// <returns>Whether the error names a format for a field that has had none.</returns>
    private bool LearnFormat(string message, List<(string Name, string? Value)> named)
    {
        if (!ErrorWords.IsAboutFormat(message)) return false;
        var madeUp = named.FindAll(input => Formats.ContainsKey(input.Name) || SampleValues.IsOwn(input.Value ?? ""));
        Refused = madeUp.Select(static input => input.Name).FirstOrDefault();
        var isPlain = madeUp is [{ Value: { } only }] && SampleValues.Text.Match(only).Value == only;
        return isPlain && ErrorWords.FormatIn(message) is { } format && Formats.TryAdd(madeUp[0].Name, format);
    }

    private bool Repair(
        string message, IReadOnlyList<(string Name, string? Value)> fields, List<(string Name, string? Value)> named)
    {
        var omitted = named.Where(static input => input.Value is null).Select(static input => input.Name);
        if (Demand(ErrorWords.MissingIn(message).Concat(omitted), fields)) return true;

        Hints = [.. ErrorWords.ChoicesIn(message), .. Hints];
        foreach (var name in named.Select(static input => input.Name).Distinct()) _blames[name] = BlamesOf(name) + 1;
        return named.Count > 0;
    }
}

/// <summary>Says which optional fields a request has, and where its values come from.</summary>
internal enum BodyStyle
{
    /// <summary>Texts, and references to objects that the workload has created.</summary>
    Usual,

    /// <summary>The examples of the document, and small numbers.</summary>
    Examples,

    /// <summary>Only required fields, with new names instead of references.</summary>
    Least,

    All,
}
