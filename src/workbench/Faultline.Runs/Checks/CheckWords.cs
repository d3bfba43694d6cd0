using Faultline.Checking.Linearizability;

namespace Faultline.Workbench.Checks;

/// <summary>The names of methods and properties in check results.</summary>
public static class CheckWords
{
    /// <summary>Gets the display name of a method, such as <c>register zones</c>.</summary>
    /// <param name="method">The method.</param>
    /// <returns>The name.</returns>
    public static string NameOf(CheckMethod method) => method switch
    {
        CheckMethod.Search => "search",
        CheckMethod.Register => "register zones",
        CheckMethod.Set => "set algorithm",
        CheckMethod.Queue => "queue algorithm",
        CheckMethod.Stack => "stack algorithm",
        CheckMethod.Lock => "lock algorithm",
        _ => "priority queue algorithm",
    };

    /// <summary>Gets the phrase for a verdict.</summary>
    /// <param name="consistency">The name of the consistency model or property.</param>
    /// <param name="isHeld">Whether it held.</param>
    /// <returns>A phrase such as <c>is not linearizable</c> or <c>keeps no-loss</c>.</returns>
    public static string Verb(string? consistency, bool isHeld) =>
        GuaranteeRegistry.OfHistories.FirstOrDefault(one => one.Name == consistency) is { IsProperty: true }
            ? $"{(isHeld ? "keeps" : "breaks")} {consistency}"
            : $"is {(isHeld ? "" : "not ")}{consistency}";
}
