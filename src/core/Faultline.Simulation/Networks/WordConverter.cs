using System.Text.Json;

namespace Faultline.Simulation.Networks;

/// <summary>Converts the values of an enumeration to and from words.</summary>
/// <typeparam name="T">The enumeration.</typeparam>
public abstract class WordConverter<T> : TextConverter<T>
    where T : struct, Enum
{
    private readonly string[] _words;

    /// <param name="what">What a word means, for error messages.</param>
    /// <param name="words">The words, in the order of the values.</param>
    private protected WordConverter(string what, params string[] words)
        : base((string? text, out T value) => Find(words, text, out value), Listed(words), what) => _words = words;

    /// <summary>Gets all words, such as <c>ext4, xfs or posix</c>.</summary>
    public string Form => Listed(_words);

    /// <summary>Gets the word for a value.</summary>
    /// <param name="value">The value.</param>
    /// <returns>The word.</returns>
    public string WordOf(T value) => _words[Array.IndexOf(Enum.GetValues<T>(), value)];

    /// <summary>Reads a word.</summary>
    /// <param name="text">The word.</param>
    /// <param name="value">Its value.</param>
    /// <returns>Whether it is one of the words.</returns>
    public bool TryParse(string? text, out T value) => Find(_words, text, out value);

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WriteStringValue(WordOf(value));

    private static string Listed(string[] words) => $"{string.Join(", ", words[..^1])} or {words[^1]}";

    private static bool Find(string[] words, string? text, out T value)
    {
        var place = Array.IndexOf(words, text);
        value = place < 0 ? default : Enum.GetValues<T>()[place];
        return place >= 0;
    }
}
