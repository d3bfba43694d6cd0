using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Faultline.Workbench;
using Faultline.Workbench.Runs;

namespace Faultline.Web.Lessons;

/// <summary>A guided experiment: a lesson of the course, or a further subject that follows its answer.</summary>
/// <param name="Number">The number of the lesson in the course.</param>
/// <param name="Title">Its title.</param>
/// <param name="Question">The introductory question, or what a further subject is about.</param>
/// <param name="Steps">The steps for the reader.</param>
/// <param name="Runs">The prepared runs.</param>
/// <param name="Answer">The answer. Its figures are names in braces, which the pages fill in from the runs.</param>
/// <param name="Commands">The commands that show the same in a terminal, without the word <c>faultline</c>.</param>
/// <param name="Subject">The name of a further subject in addresses; null for a lesson itself.</param>
/// <param name="Choices">The possible predictions; null if it begins without one.</param>
/// <param name="Dials">The sliders and menus that change its runs; null for none.</param>
/// <param name="Labels">What hosts are, by their names, to be written on the stage; null for nothing.</param>
/// <param name="Page">A page made for this lesson; null for none.</param>
/// <param name="LastPage">A page that follows the runs; null for none.</param>
/// <param name="Controls">The controls and faults that it needs; its pages hide all others. Null for none.</param>
/// <param name="View">The name of the picture that shows its point; null if the stage is enough.</param>
/// <param name="Titles">The titles of two runs side by side; null for none.</param>
/// <param name="Terms">The words that its pictures use beside those of its texts.</param>
/// <param name="Layout">The places of the hosts and their links, as in <c>layout.js</c>; null for the usual.</param>
/// <param name="Real">The steps of "Run it for real"; null if its system only runs in the simulator.</param>
internal sealed partial record Lesson(
    int Number, string Title, string Question, IReadOnlyList<LessonStep> Steps, IReadOnlyList<PreparedRun> Runs,
    string Answer, IReadOnlyList<string> Commands, string? Subject = null, IReadOnlyList<LessonChoice>? Choices = null,
    JsonArray? Dials = null, JsonObject? Labels = null, LessonPage? Page = null, LessonPage? LastPage = null,
    IReadOnlyList<string>? Controls = null, string? View = null, IReadOnlyList<string>? Titles = null,
    string Terms = "", JsonObject? Layout = null, IReadOnlyList<RealStep>? Real = null)
{
    /// <summary>The lessons of <c>lessons.json</c>, in order. A test runs each scenario and checks its verdict.</summary>
    public static IReadOnlyList<Lesson> All { get; } = Read("lessons.json", LessonJson.Default.IReadOnlyListLesson);

    /// <summary>The further subjects of all lessons, from <c>subjects.json</c>.</summary>
    public static IReadOnlyList<Lesson> Subjects { get; } =
        Read("subjects.json", LessonJson.Default.IReadOnlyListLesson);

    /// <summary>Its name in addresses, such as <c>4</c> or <c>4-ddos</c>.</summary>
    public string Id => Number.ToString(CultureInfo.InvariantCulture) + (Subject is null ? "" : $"-{Subject}");

    /// <summary>The address at which it begins.</summary>
    public string Address => Places.First().Address;

    /// <summary>The lesson that it belongs to, which may be itself.</summary>
    public Lesson Main => All.Single(lesson => lesson.Number == Number);

    /// <summary>The further subjects of that lesson.</summary>
    public IEnumerable<Lesson> Further => Subjects.Where(subject => subject.Number == Number);

    /// <summary>The sentences of each line of the answer. One with a figure is shown once a run has given it.</summary>
    public IEnumerable<string[]> Paragraphs => Answer.Split('\n').Select(static line => SentenceEnd.Split(line));

    /// <summary>The command that installs a program with which the lesson would go on; null if it lacks none.</summary>
    public string? Lacks { get; private init; }

    [GeneratedRegex(@"(?<=\.) ")]
    private static partial Regex SentenceEnd { get; }

    [GeneratedRegex(@"\{.+?\}")]
    private static partial Regex Figure { get; }

    private static OrderedDictionary<string, string> Glossary { get; } =
        Read("words.json", LessonJson.Default.OrderedDictionaryStringString);

    /// <summary>The terms of <c>words.json</c> that this lesson or its stage uses, with their meanings.</summary>
    public IEnumerable<KeyValuePair<string, string>> Words
    {
        get
        {
            var text = string.Join(' ', [
                Title, Question, Figure.Replace(Answer, ""), Terms, .. Titles ?? [],
                .. (Choices ?? []).Select(static choice => $"{choice.Text} {choice.Reply}"),
                .. Steps.Select(static step => step.Text),
            ]);
            return Glossary.Where(word => Regex.IsMatch(text, $@"\b{word.Key}(s|es|d|ed|r|rs)?\b", RegexOptions.IgnoreCase));
        }
    }

    /// <summary>The pages of this lesson: its own one first, then its runs.</summary>
    public IEnumerable<LessonPage> Places =>
        new[] { Page }.Concat(Runs.Select(run => new LessonPage(run.Name, run.AddressIn($"lesson={Id}"))))
            .Append(LastPage).OfType<LessonPage>();

    /// <summary>The address of a page on which a step has been done; null if the reader must do it.</summary>
    public string? AddressAfter(int step) => Steps[step].Shows switch
    {
        { Run: { } name } shows => Runs.Single(run => run.Name == name)
            .AddressIn($"lesson={Id}&shown={step}&{shows.Settings}".TrimEnd('&'), shows.Faults),
        { Settings: { } settings } => $"{Page!.Address}&shown={step}&{settings}",
        _ => null,
    };

    /// <summary>The next lesson; null for the last one.</summary>
    public Lesson? Next => All.FirstOrDefault(lesson => lesson.Number == Number + 1);

    /// <summary>
    /// Finds the lesson or subject that an address names, as this machine can teach it; null if there is none.
    /// </summary>
    public static Lesson? Find(string? id) =>
        All.Concat(Subjects).FirstOrDefault(lesson => lesson.Id == id)?.With(IsInstalled);

    /// <summary>
    /// Keeps the runs and steps of the first real program that is installed, and leaves out the others.
    /// </summary>
    public Lesson With(Func<string, bool> isInstalled)
    {
        string[] programs = [.. Runs.Select(static run => run.Needs).OfType<string>()];
        if (programs.Length == 0) return this;
        var kept = programs.FirstOrDefault(isInstalled);
        return this with
        {
            Runs = [.. Runs.Where(run => run.Needs is null || run.Needs == kept)],
            Steps = [.. Steps.Where(step => step.Needs is null || step.Needs == kept)],
            Lacks = kept is null
                ? SystemRegistry.InstalledSummaries.FirstOrDefault(one => one.Name == programs[0])?.Install
                : null,
        };
    }

    /// <summary>Whether this machine can run a system of real programs.</summary>
    public static bool IsInstalled(string system)
    {
        try
        {
            RunSetup.Create(RunSetup.DefaultsOf(system));
            return true;
        }
        catch (BadInputException)
        {
            return false;
        }
    }

    private static T Read<T>(string name, JsonTypeInfo<T> type)
    {
        using var stream = typeof(Lesson).Assembly.GetManifestResourceStream(name)!;
        return JsonSerializer.Deserialize(stream, type)!;
    }
}

/// <summary>A prediction that the reader can make.</summary>
/// <param name="Text">The prediction.</param>
/// <param name="Reply">What it is told to watch for.</param>
internal sealed record LessonChoice(string Text, string Reply);

/// <summary>A step of a lesson. It is ticked off once the page reports an action with all words of <paramref name="Done"/>.</summary>
/// <param name="Text">What to do.</param>
/// <param name="Done">Words such as <c>kv-paxos crash leader</c>.</param>
/// <param name="Shows">What "Show me" opens; null for a step that needs no such link, also not in a saved page.</param>
/// <param name="Needs">The installed system without which the step is left out; null for none.</param>
/// <param name="IsLive">Whether a saved page leaves it out.</param>
internal sealed record LessonStep(string Text, string Done, ShownStep? Shows = null, string? Needs = null,
    bool IsLive = false);

/// <summary>A step that has been done: a prepared run or the lesson's own page, with faults or settings.</summary>
/// <param name="Run">The name of the run.</param>
/// <param name="Faults">Its faults.</param>
/// <param name="Settings">The positions of dials, as in an address: <c>crash=2</c>.</param>
internal sealed record ShownStep(string? Run = null, JsonArray? Faults = null, string? Settings = null);

/// <summary>A step of "Run it for real". Without a command, a line or an address, it is only a text.</summary>
/// <param name="Text">What it does, and what to expect.</param>
/// <param name="Serve">A command that goes on until it is stopped.</param>
/// <param name="Run">A command that ends.</param>
/// <param name="Type">A line to type into the command that goes on.</param>
/// <param name="Open">An address for a browser.</param>
/// <param name="Shows">A text that the output has, for the test that follows the steps.</param>
internal sealed record RealStep(
    string Text, string? Serve = null, string? Run = null, string? Type = null, string? Open = null,
    string Shows = "");

/// <summary>A page that a lesson opens.</summary>
internal sealed record LessonPage(string Name, string Address);

/// <summary>A run that a lesson opens.</summary>
/// <param name="Name">The words on its button.</param>
/// <param name="Scenario">The scenario.</param>
/// <param name="At">The time in seconds at which it is shown first.</param>
/// <param name="Speed">The power of ten of the playback speed.</param>
/// <param name="Expect">The verdict on which the answer rests.</param>
/// <param name="Change">The setting in which a second run beside it differs; null for no second run.</param>
/// <param name="Needs">The installed system without which the run is left out; null for none.</param>
internal sealed record PreparedRun(
    string Name, JsonElement Scenario, double At = 0, double Speed = -2, string Expect = "held",
    JsonElement? Change = null,
    string? Needs = null)
{
    /// <summary>The address that opens it in a lesson; its fragment has the form that the page itself writes.</summary>
    /// <param name="query">The query, which names the lesson.</param>
    /// <param name="faults">Other faults than its own; null for these.</param>
    public string AddressIn(string query, JsonArray? faults = null)
    {
        var state = new JsonObject { ["scenario"] = JsonObject.Create(Scenario), ["at"] = At, ["speed"] = Speed };
        if (faults is not null) state["scenario"]!["faults"] = faults.DeepClone();
        if (Change is { } change) state["change"] = JsonObject.Create(change);
        return $"/{(Change is null ? "run" : "compare")}?{query}#{Convert.ToBase64String(Encoding.UTF8.GetBytes(state.ToJsonString()))}";
    }
}

/// <summary>The JSON options for the files of the course.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    RespectRequiredConstructorParameters = true, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(IReadOnlyList<Lesson>))]
[JsonSerializable(typeof(OrderedDictionary<string, string>))]
internal sealed partial class LessonJson : JsonSerializerContext;
