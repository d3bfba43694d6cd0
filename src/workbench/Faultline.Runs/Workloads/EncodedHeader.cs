using System.Buffers.Text;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads;

/// <summary>A header with a scheme and a text in Base64. A workload has it as <c>Session base64(ann:7)</c>.</summary>
/// <param name="Scheme">The first word.</param>
/// <param name="Text">The text, which can have <see cref="Expressions"/>.</param>
internal sealed partial record EncodedHeader(string Scheme, string Text)
{
    public string Written => $"{Scheme} base64({Text})";

    public string Sent => $"{Scheme} {Convert.ToBase64String(Encoding.UTF8.GetBytes(Text))}";

    /// <returns>Null for any other value.</returns>
    public static EncodedHeader? OfWritten(string value) =>
        WrittenForm.Match(value) is { Success: true, Groups: var parts } ? new(parts[1].Value, parts[2].Value) : null;

    /// <returns>Null unless it encodes printable ASCII.</returns>
    public static EncodedHeader? OfSent(string value)
    {
        if (value.Split(' ') is not [var scheme, var encoded] || !Base64.IsValid(encoded)) return null;
        var bytes = Convert.FromBase64String(encoded);
        var isPrintable = !bytes.AsSpan().ContainsAnyExceptInRange((byte)' ', (byte)'~');
        return isPrintable ? new(scheme, Encoding.ASCII.GetString(bytes)) : null;
    }

    [GeneratedRegex(@"^(\S+) base64\((.*)\)\z")]
    private static partial Regex WrittenForm { get; }
}
