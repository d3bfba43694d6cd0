namespace Faultline.Workbench.Conventions;

/// <summary>Guesses from its name what a type of GraphQL takes, where the schema does not say so.</summary>
internal static class ScalarNames
{
    /// <summary>Gets whether a scalar is a number, as <c>Money</c> and <c>BigInt</c> are.</summary>
    public static bool IsNumber(string type) => Nouns.WordsOf(type)
        is [.., "int" or "bigint" or "long" or "float" or "decimal" or "money" or "numeric" or "number"];

    /// <summary>Gets whether a value is an object, as one of <c>JSON</c> or <c>NewOrderInput</c> is.</summary>
    public static bool IsObject(string type) =>
        Nouns.WordsOf(type) is [.., "json" or "jsonb" or "object" or "map" or "input"];

    /// <summary>Gets whether a type only groups operations, as <c>PageMutation</c> does.</summary>
    public static bool IsNamespace(string type) => Nouns.WordsOf(type) is [_, .., "mutation" or "query"];

    /// <summary>Gets the format of a scalar: <c>date-time</c> of <c>DateTime</c>; null for none.</summary>
    public static string? FormatOf(string type) => Nouns.WordsOf(type) switch
    {
        [.., "date", "time"] or ["date", "time", ..] or [.., "datetime" or "timestamp" or "timestamptz"] => "date-time",
        ["email", ..] => "email",
        var words => words.LastOrDefault(),
    };
}
