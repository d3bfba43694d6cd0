using System.Runtime.InteropServices;
using System.Text;

namespace Faultline.Programs.Lines;

/// <summary>Splits the bytes that a program writes into lines.</summary>
/// <param name="maxLine">A program that never ends its line must not fill the memory of this process.</param>
internal sealed class LineBuffer(int maxLine = InputLimits.MessageBytes)
{
    private readonly List<byte> _rest = [];

    /// <summary>Gets what has come after the last whole line.</summary>
    public string Rest => Encoding.UTF8.GetString(CollectionsMarshal.AsSpan(_rest));

    /// <summary>Adds bytes, and hands over each line that they complete.</summary>
    public void Add(ReadOnlySpan<byte> bytes, Action<string> take)
    {
        for (var end = bytes.IndexOf((byte)'\n'); end >= 0; end = bytes.IndexOf((byte)'\n'))
        {
            _rest.AddRange(bytes[..end]);
            End(take);
            bytes = bytes[(end + 1)..];
        }

        _rest.AddRange(bytes);
        if (_rest.Count > maxLine) End(take);
    }

    private void End(Action<string> take)
    {
        take(Rest.TrimEnd('\r'));
        _rest.Clear();
    }
}
