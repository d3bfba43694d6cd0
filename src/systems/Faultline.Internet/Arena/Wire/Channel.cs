namespace Faultline.Internet.Arena.Wire;

/// <summary>
/// One side of a session over datagrams. Each packet has a number and acknowledges packets of the other side. In addition to its payload,
/// it carries parts of reliable messages, which are sent again until they are acknowledged.
/// </summary>
/// <param name="session">The session number, with which the packets of both sides begin.</param>
internal sealed class Channel(uint session)
{
    /// <summary>The maximum length of a reliable message. Longer ones are invalid.</summary>
    public const int MaxMessageBytes = 16_384;

    /// <summary>The number of later packets after whose arrival a packet counts as lost.</summary>
    private const int Reordering = 8;

    /// <summary>The last number of a packet: far beyond any honest one, and far enough from an overflow for the next.</summary>
    private const int MaxNumber = int.MaxValue - (1 << Wrapped.Bits);

    private const int AcknowledgeBits = 32;
    private const int Remembered = 256;

    private const int PartBytes = 64;
    private const int LengthBits = 7;
    private const int PartsInPacket = 4;

    /// <summary>The maximum number of parts in flight, since the receiver has to buffer those that arrive early.</summary>
    private const int Window = 32;

    private static readonly long FirstPatience = TimeSpan.FromMilliseconds(200).Ticks;
    private static readonly long Tick = TimeSpan.FromMilliseconds(50).Ticks;

    private readonly (int Number, long At, bool HasCome)[] _sent = new (int, long, bool)[Remembered];
    private readonly List<Part> _open = [];
    private readonly Part?[] _early = new Part?[Window];
    private readonly List<byte> _message = [];
    private int _number;
    private int _newest;
    private uint _before;
    private int _confirmed;
    private int _judged;
    private int _lastPart;
    private int _expectedPart = 1;

    public uint Session { get; } = session;

    /// <summary>The smoothed round-trip time, in ticks of 100 ns; 0 if it is not known yet.</summary>
    public long RoundTrip { get; private set; }

    /// <summary>The smoothed packet loss, per million.</summary>
    public int LossPerMillion { get; private set; }

    /// <summary>The number of reliable message parts that have not been acknowledged.</summary>
    public int Waiting => _open.Count;

    /// <summary>Sends a message reliably, with the next packets.</summary>
    public void Send(ReadOnlySpan<byte> message)
    {
        for (var at = 0; ; at += PartBytes)
        {
            var isLast = message.Length - at <= PartBytes;
            _open.Add(new Part(++_lastPart, isLast, message[at..(isLast ? message.Length : at + PartBytes)].ToArray()));
            if (isLast) return;
        }
    }

    /// <summary>Writes the beginning of a packet.</summary>
    /// <param name="output">The writer; the caller appends the payload.</param>
    /// <param name="now">The time, in ticks of 100 ns.</param>
    public void Write(ref BitWriter output, long now)
    {
        Invariant.Holds(_confirmed <= _number, $"only sent packets count as acknowledged: {_confirmed} of {_number}");
        Packets.WriteData(ref output, Session);
        _sent[++_number % Remembered] = (_number, now, false);
        output.Write(_number, Wrapped.Bits);
        output.Write(_newest, Wrapped.Bits);
        output.Write(_before, AcknowledgeBits);
        var patience = RoundTrip == 0 ? FirstPatience : RoundTrip + (RoundTrip / 2) + Tick;
        var count = 0;
        foreach (var part in _open)
        {
            if (count == PartsInPacket || part.Number - _open[0].Number >= Window) break;
            if (part.Packet != 0 && now - part.SentAt < patience) continue;
            (part.Packet, part.SentAt) = (_number, now);
            output.Write(true);
            output.Write(part.Number, Wrapped.Bits);
            output.Write(part.IsLast);
            output.Write(part.Bytes.Length, LengthBits);
            output.Write(part.Bytes);
            count++;
        }

        output.Write(false);
    }

    /// <summary>Reads the beginning of a packet, after its session number.</summary>
    /// <param name="input">The reader; the payload follows.</param>
    /// <param name="now">The time, in ticks of 100 ns.</param>
    /// <param name="messages">Receives the reliable messages that are now complete.</param>
    /// <returns>False if the packet must be ignored: it is a duplicate, very late or invalid.</returns>
    public bool TryRead(ref BitReader input, long now, List<byte[]> messages)
    {
        var number = Wrapped.Nearest(_newest, input.Read(Wrapped.Bits));
        var confirmed = Wrapped.Nearest(_number, input.Read(Wrapped.Bits));
        var before = input.ReadNumber(AcknowledgeBits);
        if (input.HasFailed || confirmed > _number || number > MaxNumber || !TryAdd(number)) return false;
        if (confirmed > _confirmed) Measure(confirmed, now);
        Confirm(confirmed);
        for (var back = 1; before != 0; back++, before >>= 1)
            if ((before & 1) == 1)
                Confirm(confirmed - back);
        CountLosses();
        while (input.ReadBit())
        {
            var part = new Part(
                Wrapped.Nearest(_expectedPart, input.Read(Wrapped.Bits)), input.ReadBit(), input.ReadBytes(input.Read(LengthBits)));
            if (input.HasFailed) return false;
            Take(part, messages);
        }

        return !input.HasFailed;
    }

    /// <summary>Records the arrival of a packet.</summary>
    private bool TryAdd(int number)
    {
        var ahead = number - _newest;
        if (ahead > 0)
        {
            _before = ahead > AcknowledgeBits ? 0 : (ahead == AcknowledgeBits ? 0 : _before << ahead) | (1u << (ahead - 1));
            _newest = number;
            return true;
        }

        if (ahead == 0 || -ahead > AcknowledgeBits) return false;
        var bit = 1u << (-ahead - 1);
        if ((_before & bit) != 0) return false;
        _before |= bit;
        return true;
    }

    private void Measure(int confirmed, long now)
    {
        _confirmed = confirmed;
        var (number, at, _) = _sent[confirmed % Remembered];
        if (number != confirmed) return;
        var passed = Math.Max(1, now - at);
        RoundTrip = RoundTrip == 0 ? passed : RoundTrip + ((passed - RoundTrip) / 8);
    }

    private void Confirm(int number)
    {
        if (number <= 0) return;
        ref var sent = ref _sent[number % Remembered];
        if (sent.Number != number || sent.HasCome) return;
        sent.HasCome = true;
        if (_open.Count > 0) _open.RemoveAll(part => part.Packet == number);
    }

    /// <summary>Counts the packets that were lost, among those that can no longer be acknowledged.</summary>
    private void CountLosses()
    {
        const int all = 1_000_000, smoothing = 64;
        _judged = Math.Max(_judged, _number - Remembered);
        while (_judged < _confirmed - Reordering)
            LossPerMillion += ((_sent[++_judged % Remembered].HasCome ? 0 : all) - LossPerMillion) / smoothing;
    }

    private void Take(Part part, List<byte[]> messages)
    {
        var ahead = part.Number - _expectedPart;
        if (ahead is < 0 or >= Window) return;
        _early[part.Number % Window] = part;
        while (_early[_expectedPart % Window] is { } next)
        {
            Invariant.Holds(next.Number == _expectedPart, $"reliable parts are delivered in order: {next.Number} for {_expectedPart}");
            _early[_expectedPart++ % Window] = null;
            if (_message.Count <= MaxMessageBytes) _message.AddRange(next.Bytes);
            if (!next.IsLast) continue;
            if (_message.Count <= MaxMessageBytes) messages.Add([.. _message]);
            _message.Clear();
        }
    }

    /// <summary>A part of a reliable message.</summary>
    private sealed class Part(int number, bool isLast, byte[] bytes)
    {
        public int Number { get; } = number;

        public bool IsLast { get; } = isLast;

        public byte[] Bytes { get; } = bytes;

        /// <summary>The number of the packet that last carried it; 0 if none has.</summary>
        public int Packet { get; set; }

        public long SentAt { get; set; }
    }
}
