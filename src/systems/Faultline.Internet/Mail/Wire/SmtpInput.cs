using System.Text;

namespace Faultline.Internet.Mail.Wire;

/// <summary>The error of an invalid line.</summary>
internal enum LineProblem
{
    None,

    /// <summary>The line is longer than any command. The rest of it is skipped.</summary>
    TooLong,

    /// <summary>The line ends with LF alone, which others may read differently (RFC 5321, section 2.3.8).</summary>
    BareLf,
}

/// <summary>Splits the bytes of a connection into lines and mails.</summary>
/// <param name="maxContent">The maximum size of a mail, in bytes.</param>
internal sealed class SmtpInput(int maxContent)
{
    /// <summary>The longest line with its end.</summary>
    public const int MaxLine = 1000;

    private const int FirstBuffer = 4096;

    /// <summary>A larger buffer is not kept for the next mail.</summary>
    private const int MaxKept = 64 << 10;

    private byte[] _buffer = new byte[FirstBuffer];
    private int _start;
    private int _end;

    /// <summary>The number of bytes already searched for the end of the line.</summary>
    private int _scanned;
    private bool _isSkipping;
    private bool _isInContent;
    private bool _isTooLarge;

    /// <summary>Whether nothing is left.</summary>
    public bool IsEmpty => _start == _end;

    /// <summary>The size of the buffer, in bytes.</summary>
    public int Held => _buffer.Length;

    private ReadOnlySpan<byte> Rest => _buffer.AsSpan(_start, _end - _start);

    public void Add(ReadOnlySpan<byte> bytes)
    {
        var length = _end - _start;
        if (_end + bytes.Length > _buffer.Length)
        {
            var needed = length + bytes.Length;
            var doubled = (int)Math.Min(2L * _buffer.Length, Array.MaxLength);
            var buffer = needed <= _buffer.Length ? _buffer : new byte[Math.Max(needed, doubled)];
            Rest.CopyTo(buffer);
            (_buffer, _start, _end) = (buffer, 0, length);
        }

        bytes.CopyTo(_buffer.AsSpan(_end));
        _end += bytes.Length;
    }

    /// <summary>Reads the next line.</summary>
    /// <param name="line">The line without its end.</param>
    /// <param name="problem">The problem, if the line is invalid.</param>
    /// <returns>False if the end of the line has not come yet.</returns>
    public bool TryReadLine(out string line, out LineProblem problem)
    {
        (line, problem) = ("", LineProblem.None);
        while (true)
        {
            var end = Rest[_scanned..].IndexOf((byte)'\n');
            if (end < 0)
            {
                _scanned = Rest.Length;
                if (!_isSkipping && Rest.Length < MaxLine) return false;
                Take(Rest.Length);
                if (_isSkipping) return false;
                (_isSkipping, problem) = (true, LineProblem.TooLong);
                return true;
            }

            var whole = Rest[..(_scanned + end + 1)];
            var (wasSkipping, length) = (_isSkipping, whole.Length);
            _isSkipping = false;
            if (length > MaxLine) problem = LineProblem.TooLong;
            else if (length < 2 || whole[^2] != '\r') problem = LineProblem.BareLf;
            if (!wasSkipping && problem != LineProblem.TooLong) line = Encoding.Latin1.GetString(whole).TrimEnd('\r', '\n');
            Take(length);
            if (!wasSkipping) return true;
            problem = LineProblem.None;
        }
    }

    /// <summary>Reads a mail up to the line with a dot alone.</summary>
    /// <param name="content">The mail, as it was before dots were added; null if it is too large.</param>
    /// <returns>False if its end has not come yet.</returns>
    public bool TryReadContent(out byte[]? content)
    {
        content = null;
        if (!_isInContent)
        {
            // A mail without any line.
            if (Rest.StartsWith(SmtpOutput.End))
            {
                Take(SmtpOutput.End.Length);
                content = [];
                return true;
            }

            if (SmtpOutput.End.StartsWith(Rest)) return false;
            _isInContent = true;
        }

        var end = Rest[_scanned..].IndexOf("\r\n.\r\n"u8);
        if (end < 0)
        {
            // All but a beginning of the end.
            const int kept = 4;
            _scanned = Math.Max(0, Rest.Length - kept);
            if (Rest.Length > maxContent)
            {
                _isTooLarge = true;
                Take(_scanned);
            }

            return false;
        }

        var length = _scanned + end + 2;
        if (!_isTooLarge && length <= maxContent) content = SmtpOutput.Unstuff(Rest[..length]);
        Take(length + SmtpOutput.End.Length);
        (_isInContent, _isTooLarge) = (false, false);
        return true;
    }

    private void Take(int length)
    {
        _start += length;
        _scanned = 0;
        if (_start < _end) return;
        _start = _end = 0;
        if (_buffer.Length > MaxKept) _buffer = new byte[FirstBuffer];
    }
}
