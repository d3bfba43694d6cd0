using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads;

/// <summary>One HTTP request of a workload. Its URL, headers and body can have <see cref="Expressions"/>.</summary>
/// <param name="Name">The name by which later steps refer to its response.</param>
/// <param name="Method">Its method.</param>
/// <param name="Url">Its URL.</param>
internal sealed partial record Step(string Name, string Method, string Url)
{
    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    public string Body { get; init; } = "";

    /// <summary>Gets where its source has it, such as <c>line 12</c> or <c>entry 3</c>; null for none.</summary>
    public string? Place { get; init; }

    /// <summary>Gets the reply that it had in a recording; null if it is from another source.</summary>
    public Reply? Recorded { get; init; }

    /// <summary>Gets its method and its route, such as <c>POST /orders/{id}/pay</c>.</summary>
    public string Operation { get => field ?? $"{Method} {RouteOf(Url)}"; init; }

    /// <summary>Gets whether later steps go on as if it had not been sent.</summary>
    public bool IsAlone { get; init; }

    /// <summary>Gets whether it is sent again when the session is lost.</summary>
    public bool IsLogin { get; init; }

    /// <summary>Gets whether it only prepares the data for other steps, and is not tested itself.</summary>
    public bool IsSetup { get; init; }

    /// <summary>Gets whether Faultline has made it up, so that nobody has said that it matters.</summary>
    public bool IsGenerated { get; init; }

    /// <summary>Gets who sends it; empty for the first user. Each user has cookies of their own.</summary>
    public string User { get; init; } = "";

    /// <summary>Gets how it differs from an earlier step of its operation; null if it is no variant of one.</summary>
    public StepVariant? Variant { get; init; }

    /// <summary>Gets its name at an address with many operations: <c>buy</c> of <c>POST /api#buy</c>.</summary>
    public string? Procedure => OperationNames.ProcedureOf(Operation);

    public bool FollowsRedirects { get; init; } = true;

    /// <summary>Gets the time to wait before it is sent.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>Gets whether it only reads, although its method is <c>POST</c> or the like.</summary>
    public bool IsQuery { get; init; }

    public bool IsRead => IsQuery || Method is "GET" or "HEAD" or "OPTIONS" or "QUERY";

    /// <summary>Gets whether it takes a link or a token from a mail.</summary>
    public bool NeedsMail => Text.Contains(Expressions.Mail, StringComparison.Ordinal);

    public bool IsDeletion => OperationNames.IsDeletion(Operation);

    /// <summary>Gets its operation without the names of parameters, which differ between sources.</summary>
    public string Key => KeyOf(Operation);

    /// <summary>Gets its URL, its header values and its body.</summary>
    public IEnumerable<string> Texts => [Url, .. Headers.Select(static header => header.Value), Body];

    /// <summary>Gets these as lines of one text.</summary>
    public string Text => string.Join('\n', Texts);

    /// <summary>Gets the names of the steps and variables that it needs.</summary>
    public IEnumerable<string> Sources => Texts.SelectMany(Expressions.SourcesIn).Distinct();

    /// <summary>Gets what tells the objects that its URL and its body name: their steps, or their texts.</summary>
    public IEnumerable<string> Objects => Samples.Union(Expressions.SourcesIn(Url + Body));

    /// <summary>Gets the made-up texts in its URL and its body.</summary>
    public IEnumerable<string> Samples => SampleValues.Text.Matches(Url + Body).Select(static text => text.Value);

    /// <summary>Gets the value of a header; null for none.</summary>
    public string? this[string name] =>
        Headers.LastOrDefault(header => header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;

    /// <summary>Gets the <see cref="Key"/> of an operation.</summary>
    public static string KeyOf(string operation) => Parameter.Replace(operation, "*").TrimEnd('/');

    /// <summary>Gets the path of a URL, with <c>*</c> for each id.</summary>
    public static string RouteOf(string url) =>
        Names.OfPath(Expressions.Replace(url, static _ => "0")) is [_, ..] path ? path : "/";

    /// <summary>Gets the segments of its target, and then what its procedure is about.</summary>
    public string[] SegmentsOf(string target) =>
        [.. Routes.SegmentsOf(target), .. OperationNames.SubjectOf(Procedure ?? "")];

    /// <summary>Changes each of its <see cref="Texts"/>.</summary>
    public Step Map(Func<string, string> change) => this with
    {
        Url = change(Url),
        Headers = [.. Headers.Select(header => (header.Name, change(header.Value)))],
        Body = change(Body),
    };

    /// <summary>Adds the headers that it does not have.</summary>
    public Step WithDefaults(IEnumerable<(string Name, string Value)> headers) =>
        this with { Headers = [.. headers.Where(header => this[header.Name] is null), .. Headers] };

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Parameter { get; }
}

/// <summary>The workload of a test, whatever its source is.</summary>
/// <param name="Steps">Its requests, in order.</param>
internal sealed record RequestList(IReadOnlyList<Step> Steps)
{
    /// <summary>Gets the variables that have a new value in each pass.</summary>
    public IReadOnlyList<(string Name, string Value)> Variables { get; init; } = [];

    /// <summary>Gets whether no requests are generated besides these.</summary>
    public bool IsComplete { get; init; }

    /// <summary>Gets why some requests of its source were left out.</summary>
    public IReadOnlyList<string> Skipped { get; init; } = [];

    /// <exception cref="BadInputException">The file of a run names a step that its workload lacks.</exception>
    public Step this[string? name] => Steps.FirstOrDefault(step => step.Name == name)
        ?? throw new BadInputException("the experiment of this run lacks a request: run `faultline test` again");

    /// <summary>Gives an ending to each step and variable whose name another list has too.</summary>
    public RequestList WithoutNamesOf(RequestList other, string ending)
    {
        var taken = NamesIn(other).Intersect(NamesIn(this)).ToHashSet();
        return taken.Count == 0 ? this : this with
        {
            Steps = [.. Steps.Select(step => step.Map(InText) with { Name = Rename(step.Name) })],
            Variables = [.. Variables.Select(variable => (Rename(variable.Name), InText(variable.Value)))],
        };

        static IEnumerable<string> NamesIn(RequestList list) =>
            list.Steps.Select(static step => step.Name).Concat(list.Variables.Select(static variable => variable.Name));

        string Rename(string name) => taken.Contains(name) ? name + ending : name;

        string InText(string text) => Expressions.Replace(text, content =>
        {
            var name = content.Split(Expressions.Response)[0];
            return Expressions.Of(Rename(name) + content[name.Length..]);
        });
    }

    /// <summary>Gets the steps that lead to the state in which a step is sent; all such steps for null.</summary>
    public List<Step> Before(Step? step) =>
        [.. Steps.TakeWhile(earlier => earlier.Name != step?.Name).Where(static earlier => !earlier.IsAlone)];
}
