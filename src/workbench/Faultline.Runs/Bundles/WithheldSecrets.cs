using System.Text;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Bundles;

/// <summary>Takes the secrets out of a bundle's files and variables, and leaves a marker for each.</summary>
/// <remarks>The content of a file is a text with one character for each byte, so that it can be binary.</remarks>
/// <param name="isOn">False if the user wants to pack the secrets. Then nothing is taken out.</param>
internal sealed class WithheldSecrets(bool isOn)
{
    /// <summary>Larger files are programs and data, in which nobody looks for secrets.</summary>
    public const int MaxSearched = 16 << 20;

    private readonly SortedDictionary<string, byte[]> _values = new(StringComparer.Ordinal);

    /// <summary>Gets what was taken out, by the name in its marker.</summary>
    public IReadOnlyDictionary<string, byte[]> Values => _values;

    /// <summary>Gets the names of the secrets that are a whole file.</summary>
    public SortedSet<string> Files { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the names of the entries of files such as <c>.env</c> that keep their values.</summary>
    public SortedSet<string> PackedEntries { get; } = new(StringComparer.Ordinal);

    public static string Read(string path) => Encoding.Latin1.GetString(File.ReadAllBytes(path));

    /// <summary>Takes a secret for which the settings of a run have a marker.</summary>
    public void Add(string name) => Take(name, Encoding.UTF8.GetBytes(Mask.Values.ValueOf(name) ?? ""));

    /// <summary>Gets what a bundle has for the value of a variable.</summary>
    public string Variable(string name, string value)
    {
        Mask.Values.AddSetting(name, value);
        if (!isOn) return value;
        if (!Mask.Values.Withholds(name, value) && Conceal(value, Encoding.UTF8) is { } rest) return rest;
        return SecretMarkers.Of(Take(name, Encoding.UTF8.GetBytes(value)));
    }

    /// <summary>Gets what a bundle has for an entry of a file such as <c>.env</c>.</summary>
    public string Entry(EnvEntry entry, bool isRaw)
    {
        if (PackedText(entry) is { } text)
        {
            PackedEntries.Add(entry.Name);
            return text;
        }

        var name = Take(entry.Name, Encoding.UTF8.GetBytes(entry.Value));
        var export = entry.Written.StartsWith("export ", StringComparison.Ordinal) ? "export " : "";
        return $"{export}{entry.Name}={(isRaw ? SecretMarkers.Of(name) : SecretMarkers.Quoted(name))}";
    }

    /// <summary>Gets what a bundle has for a file. One with an encoded secret is left out as a whole.</summary>
    /// <param name="path">The full path of the original.</param>
    /// <param name="secret">The name of the compose secret that it is; null for none.</param>
    /// <returns>The content; null for the same.</returns>
    public string? Content(string path, string? secret)
    {
        var length = ((FileInfo?)File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)).Length;
        if (!isOn || (secret is null && length > MaxSearched)) return null;
        var content = Read(path);
        if (secret is null && Conceal(content, Encoding.Latin1) is { } rest) return rest == content ? null : rest;
        var end = content.EndsWith('\n') ? "\n" : "";
        var name = Take(secret ?? Path.GetFileName(path), Encoding.Latin1.GetBytes(content[..^end.Length]));
        Files.Add(name);
        return SecretMarkers.Of(name) + end;
    }

    /// <summary>Ordinary lines of a secret, such as <c>port: 5432</c>, are in other files too.</summary>
    private static bool Matters(FoundValue found) => found.IsWhole
        && (found.Of.Kind != ValueKind.Line || (found.Of.Value.Length >= 24 && !found.Of.Value.Contains(' ')));

    /// <returns>Null if the whole value is withheld.</returns>
    private string? PackedText(EnvEntry entry)
    {
        if (!isOn) return entry.Written;
        return Mask.Values.Withholds(entry.Name, entry.Value) ? null : Conceal(entry.Written, Encoding.UTF8);
    }

    /// <returns>The text with markers; null if it has a secret in a form that cannot be put back.</returns>
    private string? Conceal(string text, Encoding encoding)
    {
        var found = Mask.Values.Finder.Find(text, Matters);
        return !found.TrueForAll(static one => one.CanBePutBack)
            ? null
            : Mask.Replace(
                text, found, one => SecretMarkers.Of(Take(one.Of.Name, encoding.GetBytes(text[one.Start..one.End]))));
    }

    /// <returns>The name that the secret gets.</returns>
    private string Take(string name, byte[] value)
    {
        name = KnownValues.FreeName(
            name, one => _values.TryGetValue(one, out var other) && !other.SequenceEqual(value));
        _values[name] = value;
        return name;
    }
}
