using System.Text.RegularExpressions;
using Faultline.Workbench.Masking;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Writes a workload so that <see cref="HttpFile"/> and editors read it.</summary>
internal static partial class HttpFileWriter
{
    private const string Introduction = """
        # The requests of `faultline test`. Edit this file, and pass it back with --requests.
        # Later requests do not see the effect of one with @alone. Those with @setup only prepare data.
        # Remove the next line to have further requests generated.
        # @complete

        """;

    private const string SecretsIntroduction = """

        # Each secret comes from your shell, from a .env beside this file, or else from the file that is named here.

        """;

    public static string Write(RequestList requests) =>
        string.Concat(requests.Variables.Select(static variable => $"@{variable.Name} = {variable.Value}\n"))
        + string.Concat(requests.Steps.Select(Write));

    /// <summary>Writes the file that a team can commit. It has the name and the source of each secret.</summary>
    /// <param name="requests">The workload.</param>
    /// <param name="values">Has the secrets; null for the <see cref="Mask"/>.</param>
    public static string WriteForUsers(RequestList requests, KnownValues? values = null)
    {
        values ??= Mask.Values;
        var names = new List<string>();
        var steps = requests.Steps.Select(step => step.Map(WithNames) with { Operation = step.Operation });
        var variables = requests.Variables.Select(variable => (variable.Name, WithNames(variable.Value)));
        var text = Write(new RequestList([.. steps]) { Variables = [.. variables] });
        var sources = values.SourcesOf(names)
            .Select(static source => $"# @secret {source.Key}: {source.Value}\n")
            .ToList();
        var legend = sources.Count == 0 ? "" : SecretsIntroduction + string.Concat(sources);
        return Introduction + legend + Mask.Given(text, values);

        string WithNames(string written)
        {
            var found = values.Finder.Find(written, static secret => secret.CanBePutBack);
            names.AddRange(found.Select(static secret => secret.Of.Name));
            return Mask.Replace(written, found, static secret => Expressions.Of($"$processEnv {secret.Of.Name}"));
        }
    }

    private static string Write(Step step)
    {
        (bool IsSet, string Text)[] marks =
        [
            (true, $"name {step.Name}"), (step.IsGenerated, "generated"), (step.IsLogin, "login"),
            (step.IsSetup, "setup"), (step.IsAlone, "alone"), (!step.FollowsRedirects, "no-redirect"),
            (step.IsQuery, "read"), (step.Delay > TimeSpan.Zero, $"delay {Duration.Format(step.Delay)}"),
            (step.User is not "", $"user {step.User}"), (step.Variant is not null, $"variant {step.Variant?.Word()}"),
        ];
        string[] head =
        [
            $"### {step.Operation}",
            .. marks.Where(static mark => mark.IsSet).Select(static mark => $"# @{mark.Text}"),
            $"{step.Method} {step.Url}",
            .. step.Headers.Select(static header => $"{header.Name}: {header.Value}"),
        ];
        var body = SpecialLine.Replace(step.Body.ReplaceLineEndings("\n").Trim(), static _ => Expressions.Of("$empty"));
        return $"\n{string.Join('\n', head.Select(static line => line.ReplaceLineEndings(" ")))}\n"
            + (body is "" ? "" : $"\n{body}\n");
    }

    /// <summary>The start of a line that would be read as a comment, a variable, a script or a file.</summary>
    [GeneratedRegex(@"(?m)^(?=[^\S\n]*(#|//|@|>|<[@>]? |\?\? ))")]
    private static partial Regex SpecialLine { get; }
}
