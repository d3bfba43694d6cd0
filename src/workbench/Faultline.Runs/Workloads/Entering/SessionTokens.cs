using System.Text.Json;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>The expressions for the tokens of a session that go into the bodies of requests.</summary>
/// <param name="Csrf">The one against forged requests; null for none.</param>
/// <param name="Refresh">The one that renews the session; null for none.</param>
internal sealed record SessionTokens(string? Csrf = null, string? Refresh = null)
{
    /// <summary>Gets the expressions for the access tokens in the body of the response to a login.</summary>
    public static IEnumerable<string> InBody(SentStep login) => Find(login, AccountNames.IsToken).Take(2);

    /// <summary>Gets the same for its headers, each with the name of its header.</summary>
    public static IEnumerable<(string Name, string Value)> InHeaders(SentStep login) => login.Reply.Fields
        .Select(static header => header.Name)
        .Where(static name => TokenNames.Includes(name) && !TokenNames.IsCsrf(name))
        .Select(name => (name, Expressions.OfHeader(login.Step.Name, name))).Take(2);

    /// <summary>Gets the expressions for the strings in a response whose keys are wanted.</summary>
    public static IEnumerable<string> Find(SentStep sent, Func<string, bool> isWanted) =>
        JsonText.Leaves(sent.Reply.Body)
        .Where(leaf => leaf is { Kind: JsonValueKind.String, Value: not "" } && isWanted(leaf.Key))
        .Select(leaf => Expressions.OfBody(sent.Step.Name, leaf.Path));

    /// <summary>Gets the token for a field; null if it takes none.</summary>
    public string? For(string field) => TokenNames.IsCsrf(field) ? Csrf : TokenNames.IsRefresh(field) ? Refresh : null;

    /// <summary>Adds those in the response to a login.</summary>
    public SessionTokens With(SentStep login) => new(
        Find(login, TokenNames.IsCsrf).FirstOrDefault() ?? Csrf,
        Find(login, TokenNames.IsRefresh).FirstOrDefault() ?? Refresh);
}
