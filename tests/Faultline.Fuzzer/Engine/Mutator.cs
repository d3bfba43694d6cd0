using System.Text;
using Faultline.Model.Randomness;

namespace Faultline.Fuzzer.Engine;

/// <summary>Derives new inputs from those of a corpus: it changes their packets, and the order, senders and times of these.</summary>
internal sealed class Mutator(Prng random, Corpus corpus, Packet[][] samples, int maxPackets)
{
    private const int MaxBytes = 70_000;
    private const int MaxChoice = 16;

    private static readonly int[] Repeats = [1, 2, 7, 62, 63, 64, 253, 255, 256, 1000, 5000];

    private static readonly byte[][] Numbers =
        [.. "-1 0 255 256 65535 65536 2147483647 2147483648 4294967295 9223372036854775807 1e99 \u0663".Split(' ').Select(Encoding.UTF8.GetBytes)];

    private static readonly byte[][] Extremes =
    [
        [0], [0xFF], [0x7F], [0x80], [0, 0], [0xFF, 0xFF], [0, 0, 0, 0], [0xFF, 0xFF, 0xFF, 0xFF], [0x7F, 0xFF, 0xFF, 0xFF], [0xFF, 0xFF, 0xFF, 0x7F],
        [0x80, 0, 0, 0], [0, 0, 0, 0x80], [0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0x7F], [0, 0, 0, 0, 0, 0, 0, 0x80],
        [.. "\u00E9"u8], [.. "\u2028"u8], [.. "\r\n"u8], .. Numbers,
    ];

    public Packet[] Next()
    {
        var input = Any().ToList();
        for (var changes = 1 + random.Below(1 << random.Below(4)); changes > 0; changes--)
        {
            var at = random.Below(input.Count);
            if (random.Below(maxPackets == 1 ? 16 : 3) > 0) input[at] = input[at] with { Bytes = Change(input[at].Bytes) };
            else Rearrange(input, at);
        }

        return [.. input.Take(maxPackets)];
    }

    /// <summary>The corpus shrinks its inputs to what each needs, so only the samples keep whole conversations.</summary>
    private Packet[] Any() => random.Below(8) == 0 || corpus.Reached.Count == 0 ? random.Pick(samples) : corpus.Draw(random);

    private void Rearrange(List<Packet> input, int at)
    {
        switch (random.Below(8))
        {
            case 0: input[at] = input[at] with { From = random.Below(MaxChoice) }; break;
            case 1: input[at] = input[at] with { To = random.Below(MaxChoice) }; break;
            case 2: input[at] = input[at] with { Pause = random.Below(MaxChoice) }; break;
            case 3: input.Insert(random.Below(input.Count + 1), input[at]); break;
            case 4: input.Insert(random.Below(input.Count + 1), random.Pick(Any())); break;
            case 5: input.InsertRange(at + 1, Any()); break;
            case 6 when input.Count > 1: input.RemoveAt(at); break;
            default: input.RemoveRange(at + 1, input.Count - at - 1); break;
        }
    }

    private byte[] Change(byte[] bytes)
    {
        var at = random.Below(bytes.Length + 1);
        var some = Math.Min(random.Below(1 << random.Below(6)), bytes.Length - at);
        var (line, word) = (Around(bytes, at, static letter => letter != '\n'), Around(bytes, at, static letter => char.IsAsciiLetterOrDigit((char)letter)));
        var other = random.Pick(Any()).Bytes;
        var from = random.Below(other.Length + 1);
        var token = random.Below(3) == 0 || corpus.Words.Count == 0 ? random.Pick(Extremes) : random.Pick(corpus.Words);
        byte[] changed = random.Below(15) switch
        {
            0 => bytes[..at],
            1 => Replace(at, some, []),
            2 => Replace(at, 0, token),
            3 or 4 => Replace(at, token.Length, token),
            5 => Replace(word.At, word.Length, token),
            6 => Replace(at, 0, [.. Enumerable.Repeat(bytes[at..(at + some)], random.Pick(Repeats)).SelectMany(static part => part)]),
            7 => Replace(at, random.Below(2) * some, other.AsSpan(from, Math.Min(random.Below(64), other.Length - from))),
            8 => Replace(line.At, random.Below(2) * (line.Length + 1), LineOf(other, from)),
            9 => Replace(line.At, line.Length + 1, []),
            10 => Replace(at, 1, [(byte)random.Below(256)]),
            11 when bytes.AsSpan(at).IndexOfAnyInRange((byte)'0', (byte)'9') is >= 0 and var skipped
                && Around(bytes, at + skipped, static letter => char.IsAsciiDigit((char)letter)) is var number
                => Replace(number.At, number.Length, random.Pick(Numbers)),
            12 when at < bytes.Length => Replace(at, 1, [unchecked((byte)(bytes[at] + random.Below(9) - 4))]),
            _ when at < bytes.Length => Replace(at, 1, [(byte)(bytes[at] ^ (1 << random.Below(8)))]),
            _ => [.. bytes, (byte)random.Below(256)],
        };
        return changed.Length > MaxBytes ? changed[..MaxBytes] : changed;

        byte[] Replace(int start, int length, ReadOnlySpan<byte> with) => [.. bytes.AsSpan(0, start), .. with, .. bytes.AsSpan(Math.Min(start + length, bytes.Length))];
    }

    private static ReadOnlySpan<byte> LineOf(byte[] bytes, int at)
    {
        var line = Around(bytes, at, static letter => letter != '\n');
        return bytes.AsSpan(line.At, Math.Min(line.Length + 1, bytes.Length - line.At));
    }

    private static (int At, int Length) Around(byte[] bytes, int at, Func<byte, bool> belongs)
    {
        var (start, end) = (at, at);
        while (start > 0 && belongs(bytes[start - 1])) start--;
        while (end < bytes.Length && belongs(bytes[end])) end++;
        return (start, end - start);
    }
}
