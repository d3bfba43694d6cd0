using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads;

/// <summary>Makes the mistakes that users make with a request, so that the application refuses it.</summary>
internal static class SpoiledRequests
{
    private const string UnusedNumber = "987654";

    /// <summary>Gets the request without its fields, and then for an object that does not exist.</summary>
    public static IEnumerable<Step> Of(Step step, RequestClient client)
    {
        if (step.Procedure is null && JsonText.Parse(client.Fill(step.Body))?.Members().Any() == true)
            yield return step with { Body = "{}" };

        var ids = Expressions.Split(step.Url + step.Body).Where(static part => part.IsExpression)
            .Where(static part => part.Text.Contains(Expressions.Response, StringComparison.Ordinal));
        if (ids.Select(static part => part.Text.Trim()).LastOrDefault() is not { } id) yield break;
        var known = client.Fill(Expressions.Of(id));
        var missing = known == Expressions.Of(id) ? UnusedNumber : Unused(known);
        yield return step with { Url = Replace(step.Url), Body = Replace(step.Body) };

        string Replace(string text) => Expressions.Replace(text, content => content == id ? missing : null);
    }

    /// <summary>Gets an id of the same form.</summary>
    private static string Unused(string id) =>
        id.All(char.IsAsciiDigit) ? UnusedNumber : Uri.EscapeDataString(id[..^1] + (id[^1] == '0' ? '1' : '0'));
}
