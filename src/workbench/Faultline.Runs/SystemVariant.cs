namespace Faultline.Workbench;

/// <summary>A system with options, as the commands that compare systems take it: <c>kv-quorum:r=1,w=1</c>.</summary>
/// <param name="System">The system's name.</param>
/// <param name="Options">The options that differ from their defaults.</param>
public sealed record SystemVariant(string System, IReadOnlyDictionary<string, string> Options)
{
    /// <summary>The form that <see cref="Parse"/> reads, such as <c>kv-quorum:r=1,w=1</c>.</summary>
    public string Argument => Options.Count == 0 ? System : $"{System}:{Join(',')}";

    /// <summary>Parses a system with options.</summary>
    /// <param name="text">The name, perhaps with options: <c>kv-quorum:r=1,w=1</c>. A comma in place of the colon is accepted too.</param>
    /// <returns>The system with its options.</returns>
    /// <exception cref="BadInputException">The system is unknown, or an option has no value or occurs twice.</exception>
    public static SystemVariant Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var end = text.AsSpan().IndexOfAny(':', ',');
        var options = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var option in end < 0 ? [] : text[(end + 1)..].Split(','))
        {
            var equals = option.IndexOf('=', StringComparison.Ordinal);
            if (equals < 1 || !options.TryAdd(option[..equals], option[(equals + 1)..]))
                throw new BadInputException($"\"{text}\": write each option once, with its value, as in kv-quorum:r=1,w=1");
        }

        // To read a file of programs can mean to build its images, so that is left to whoever runs it.
        var name = end < 0 ? text : text[..end];
        return new SystemVariant(Scenarios.Scenario.IsFile(name) ? name : SystemRegistry.Find(name).Name, options);
    }

    /// <summary>The same for readers, who may see it broken into lines.</summary>
    /// <returns>The name and the options, separated by spaces.</returns>
    public override string ToString() => Options.Count == 0 ? System : $"{System} {Join(' ')}";

    private string Join(char separator) => string.Join(separator, Options.Select(static option => $"{option.Key}={option.Value}"));
}
