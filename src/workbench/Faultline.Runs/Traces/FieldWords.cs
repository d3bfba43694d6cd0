using System.Collections;
using System.Globalization;
using System.Reflection;

namespace Faultline.Workbench.Traces;

/// <summary>Describes a record and its fields, like its own <c>ToString</c>, but with the content of its arrays.</summary>
public static class FieldWords
{
    /// <summary>The maximum number of elements to name: the first ones.</summary>
    private const int MaxElements = 4;

    /// <summary>Describes a value.</summary>
    /// <param name="value">The value, such as a message.</param>
    /// <returns>The description, on one line.</returns>
    public static string Of(object? value) => value switch
    {
        null => "none",
        string text => text,
        byte[] bytes => $"{Figures.Count(bytes.Length)} bytes",
        IEnumerable elements => OfElements([.. elements]),
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => OfRecord(value),
    };

    private static string OfElements(List<object?> elements)
    {
        var more = elements.Count > MaxElements ? $", and {Figures.Count(elements.Count - MaxElements)} more" : "";
        return $"[{string.Join(", ", elements.Take(MaxElements).Select(Of))}{more}]";
    }

    private static string OfRecord(object value)
    {
        // Types with their own ToString keep it; the compiler's version begins with the type and a brace.
        var type = value.GetType();
        var own = value.ToString() ?? "";
        if (!own.StartsWith(type.Name + " {", StringComparison.Ordinal)) return own;
        var fields = string.Join(", ", Fields(type).Select(field => $"{field.Name} = {Of(field.GetValue(value))}"));
        return fields.Length == 0 ? type.Name : $"{type.Name} {{ {fields} }}";
    }

    /// <summary>The properties in the order of their declaration, those of base types first.</summary>
    private static IEnumerable<PropertyInfo> Fields(Type type) => type
        .GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(static field => field.GetIndexParameters().Length == 0)
        .OrderBy(static field => Depth(field.DeclaringType!)).ThenBy(static field => field.MetadataToken);

    private static int Depth(Type type) => type.BaseType is { } parent ? 1 + Depth(parent) : 0;
}
