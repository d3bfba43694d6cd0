using System.Text.Json;

namespace Faultline.Model.Histories;

/// <summary>Turns the JSON errors of .NET into messages for users, without .NET type names.</summary>
public static class JsonWords
{
    /// <summary>The start of the framework's message for a value of the wrong type; the type's name follows.</summary>
    internal const string Converted = "The JSON value could not be converted to ";

    private const string Date = "a date and a time, such as 2025-01-31T12:00:00Z";
    private const string Missing = " was missing required properties including: ";
    private const string Null = " doesn't allow null values";
    private const string Unmapped = " could not be mapped to any .NET member";
    private const string Kindless = "The JSON payload for polymorphic ";
    private const string NotAllowed = " which is not supported in this mode";
    private const string UnknownKind = "Read unrecognized type discriminator id ";

    /// <summary>Describes a JSON error without the position that .NET appends.</summary>
    /// <param name="error">The error.</param>
    /// <returns>The description, without a full stop.</returns>
    public static string Of(Exception error) => Of(error, "kind");

    /// <summary>Describes a JSON error without the position that .NET appends.</summary>
    /// <param name="error">The error.</param>
    /// <param name="kind">The name of the property that gives a value's type.</param>
    /// <returns>The description, without a full stop.</returns>
    public static string Of(Exception error, string kind)
    {
        ArgumentNullException.ThrowIfNull(error);
        var end = error.Message.IndexOf(" Path: ", StringComparison.Ordinal);
        var words = (end < 0 ? error.Message : error.Message[..end]).TrimEnd('.', ' ');
        var name = NameIn((error as JsonException)?.Path ?? (end < 0 ? "" : error.Message[(end + " Path: ".Length)..].Split(" | ")[0]));
        if (words.StartsWith(Converted, StringComparison.Ordinal))
            return $"{name} must be {ExpectedForm(error.InnerException) ?? FormOf(words[Converted.Length..])}";
        if (words.IndexOf(Missing, StringComparison.Ordinal) is > 0 and var at) return $"it needs {words[(at + Missing.Length)..]}";
        if (words.Contains(Null, StringComparison.Ordinal)) return $"{name} cannot be null";
        if (words.IndexOf(Unmapped, StringComparison.Ordinal) is > 0 and var mapped)
            return $"{words[..mapped].Replace("The JSON property ", "", StringComparison.Ordinal)} has no meaning here";
        if (words.IndexOf(NotAllowed, StringComparison.Ordinal) is > 0 and var superfluous)
            return $"{words[..superfluous].Replace("The JSON", "the JSON", StringComparison.Ordinal)}: leave it out";
        if (words.StartsWith(Kindless, StringComparison.Ordinal))
            return $"{name} needs the key \"{kind}\" that says what it is";
        return words.StartsWith(UnknownKind, StringComparison.Ordinal)
            ? $"\"{kind}\" of {name} cannot be {words[UnknownKind.Length..]}"
            : words;
    }

    /// <summary>
    /// Describes the expected form of a value that has another one. For a parameter of a constructor, the outer error names the type of the
    /// whole object, and only the inner one that of the value.
    /// </summary>
    private static string? ExpectedForm(Exception? inner) => inner?.Message switch
    {
        { } text when text.EndsWith("as a string.", StringComparison.Ordinal) => "a text",
        { } text when text.EndsWith("as a boolean.", StringComparison.Ordinal) => "true or false",
        { } text when text.EndsWith("as a number.", StringComparison.Ordinal) => "a number",
        { } text when text.Contains(nameof(DateTime), StringComparison.Ordinal) => Date,
        _ => null,
    };

    /// <summary>Describes the JSON form of a type, given the framework's name for it.</summary>
    private static string FormOf(string type)
    {
        if (type.Contains("Dictionary`", StringComparison.Ordinal)) return "names with values";
        if (type.EndsWith("[]", StringComparison.Ordinal) || type.Contains("List`", StringComparison.Ordinal)
            || type.Contains("Collection`", StringComparison.Ordinal) || type.Contains("Enumerable`", StringComparison.Ordinal))
            return type.Contains("NodeId", StringComparison.Ordinal) ? "a list, such as [n1]" : "a list in brackets, such as [1, 2]";
        return type.Replace("System.Nullable`1[", "", StringComparison.Ordinal).TrimEnd(']') switch
        {
            _ when type.EndsWith(nameof(HistoryLine), StringComparison.Ordinal) =>
                "of the form that a line of a history has: a number, or a text",
            "System.String" => "a text",
            "System.DateTime" or "System.DateTimeOffset" => Date,
            "System.Boolean" => "true or false",
            "System.Decimal" or "System.Double" or "System.Single" => "a number",
            "System.Byte" or "System.Int16" or "System.Int32" or "System.Int64" => "a whole number within its limits",
            "System.UInt16" or "System.UInt32" or "System.UInt64" => "a whole number from 0, within its limits",
            _ => "an object with names and values",
        };
    }

    /// <summary>The last name of a path such as <c>$.plan.faults[3].nodes</c>.</summary>
    private static string NameIn(string path)
    {
        var name = path[(path.LastIndexOf('.') + 1)..];
        return name.Length == 0 || name == "$" ? "the value" : name;
    }
}
