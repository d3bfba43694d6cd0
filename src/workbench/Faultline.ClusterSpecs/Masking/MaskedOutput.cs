using System.Text;

namespace Faultline.Workbench.Masking;

/// <summary>Passes the bytes of a program on, with <c>${NAME}</c> for each secret. They need not be text.</summary>
/// <remarks>Bytes with which a secret may begin wait for the next ones, or until this is disposed.</remarks>
/// <param name="output">Takes the bytes. It stays open.</param>
public sealed class MaskedOutput(Stream output) : IDisposable
{
    private string _waiting = "";

    /// <summary>Writes some bytes.</summary>
    /// <param name="bytes">The bytes.</param>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        var finder = Mask.Values.Finder;
        if (finder.IsEmpty)
        {
            output.Write(bytes);
            return;
        }

        var text = _waiting + Encoding.Latin1.GetString(bytes);
        var end = text.Length - finder.OpenEnd(text);
        foreach (var found in finder.Find(text).Where(found => found.Start < end && end < found.End)) end = found.Start;
        _waiting = text[end..];
        Pass(text[..end]);
    }

    /// <summary>Writes the bytes that wait.</summary>
    public void Dispose()
    {
        Pass(_waiting);
        _waiting = "";
    }

    private void Pass(string text) => output.Write(Encoding.Latin1.GetBytes(Mask.Log(text)));
}
