using System.Text.RegularExpressions;
using Faultline.Workbench.Masking;

namespace Faultline.Workbench.Requests.Files;

/// <summary>Writes a workload so that <see cref="HttpFile"/> and editors read it.</summary>
internal static partial class HttpFileWriter
{
    private const string Introduction = """
        # The requests of `faultline test`. Edit this file, and pass it back with --requests.
        # Later requests do not see the effect of one with @alone. Those with @setup only prepare data.
        # Remove the next line to have further requests generated.
        # @complete

        """;

    public static string Write(RequestList requests) =>
        string.Concat(requests.Variables.Select(static variable => $"@{variable.Name} = {variable.Value}\n"))
        + string.Concat(requests.Steps.Select(Write));

    /// <summary>Writes the file that a team can commit. It takes each secret from the shell.</summary>
    public static string WriteForUsers(RequestList requests) => Introduction + Mask.Text(SecretMarkers.Reveal(
        SecretMarkers.Conceal(Write(requests)), static name => Expressions.Of($"$processEnv {name}")));

    private static string Write(Step step)
    {
        (bool IsSet, string Text)[] marks =
        [
            (true, $"name {step.Name}"), (step.IsGenerated, "generated"), (step.IsLogin, "login"),
            (step.IsSetup, "setup"), (step.IsAlone, "alone"), (!step.FollowsRedirects, "no-redirect"),
            (step.IsQuery, "read"), (step.Delay > TimeSpan.Zero, $"delay {Duration.Format(step.Delay)}"),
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
