using System.Text;

namespace Faultline.Fuzzer.Engine;

/// <summary>A part of an input. Each target has its own lists of senders, receivers and pauses, and any number means one of them.</summary>
internal sealed record Packet(byte[] Bytes, int From = 0, int To = 0, int Pause = 0)
{
    /// <summary>A packet of a text protocol, whose lines end with CRLF.</summary>
    public static Packet Text(string text, int from = 0, int to = 0, int pause = 0) => new(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\r\n")), from, to, pause);

    public static T Choose<T>(IReadOnlyList<T> items, int number) => items[number % items.Count];
}

/// <summary>A way into a served system.</summary>
internal abstract class Target
{
    /// <summary>Inputs as well-behaved clients send them.</summary>
    public abstract IEnumerable<Packet[]> Samples { get; }

    public virtual int MaxPackets => 24;

    /// <summary>Whether an input always takes the same branches, and equally often.</summary>
    public virtual bool IsRepeatable => true;

    /// <summary>Sends an input. Any exception is a finding.</summary>
    public abstract void Run(Packet[] input);

    protected static void Require(bool holds, string otherwise)
    {
        if (!holds) throw new InvalidOperationException(otherwise);
    }
}
