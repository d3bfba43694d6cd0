using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace Faultline.Programs.Debugging;

/// <summary>The packets of gdb's remote protocol. Each letter of a packet is one byte.</summary>
/// <param name="socket">The connection to gdb.</param>
internal sealed class GdbConnection(Socket socket)
{
    /// <summary>The most bytes in a packet from gdb.</summary>
    public const int MaxPacket = 0x10000;

    private const int Interrupt = 3, Closed = -1;

    private readonly byte[] _buffer = new byte[4096];
    private int _next;
    private int _count;

    /// <summary>Gets whether the user has pressed Ctrl+C, or gdb has ended. It does not wait.</summary>
    public bool WantsToStop()
    {
        while (_next < _count || socket.Poll(0, SelectMode.SelectRead))
        {
            if (ReadByte() is Interrupt or Closed) return true;
        }

        return false;
    }

    /// <summary>Waits for a packet; null if gdb has ended.</summary>
    public string? Receive()
    {
        int letter;
        while ((letter = ReadByte()) is not ('$' or Closed)) continue;
        var packet = new StringBuilder();
        while ((letter = ReadByte()) is not ('#' or Closed) && packet.Length <= MaxPacket) packet.Append((char)letter);

        // The socket neither loses nor changes bytes, so nobody needs the checksum.
        if (letter != '#' || ReadByte() == Closed || ReadByte() == Closed) return null;
        Write("+");
        return packet.ToString();
    }

    public void Send(string packet) =>
        Write($"${packet}#{(packet.Sum(static letter => letter) & 0xff).ToString("x2", CultureInfo.InvariantCulture)}");

    /// <summary>Lets gdb print a line, while it waits for a program or for a command of its <c>monitor</c>.</summary>
    public void Say(string line) => Send("O" + Hex(line + "\n"));

    public static string Hex(string text) => Convert.ToHexStringLower(Encoding.UTF8.GetBytes(text));

    /// <summary>Gets the answer to a request for a part of some bytes.</summary>
    public static string Part(ReadOnlySpan<byte> all, ulong start, ulong length)
    {
        const int changedBit = 0x20;
        var rest = all[(int)Math.Min(start, (ulong)all.Length)..];
        var answer = new StringBuilder((ulong)rest.Length > length ? "m" : "l");
        foreach (var value in rest[..(int)Math.Min(length, (ulong)rest.Length)])
        {
            if ((char)value is '#' or '$' or '}' or '*') answer.Append('}').Append((char)(value ^ changedBit));
            else answer.Append((char)value);
        }

        return answer.ToString();
    }

    private void Write(string text) => socket.Send(Encoding.Latin1.GetBytes(text), SocketFlags.None, out _);

    private int ReadByte()
    {
        if (_next == _count) (_next, _count) = (0, socket.Receive(_buffer, SocketFlags.None, out _));
        return _count == 0 ? Closed : _buffer[_next++];
    }
}
