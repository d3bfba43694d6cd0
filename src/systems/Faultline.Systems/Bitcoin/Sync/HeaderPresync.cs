using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Sync;

/// <summary>Downloads the headers of a chain with unproven work twice, and keeps them only the second time.</summary>
/// <remarks>
/// Protects the memory from endless chains of easy headers (Bitcoin Core, HeadersSyncState). In the first round only the work is summed up,
/// and one bit of a salted hash is stored for every <see cref="CommitmentEvery"/>th header. If the work is sufficient, the same headers are
/// requested again and compared with these bits. A header is released once so many others follow it that a different chain would have been
/// detected. Memory: one bit per <see cref="CommitmentEvery"/> headers, up to <see cref="MaxCommitments"/>, and <see cref="BufferSize"/>
/// headers.
/// </remarks>
internal sealed class HeaderPresync
{
    /// <summary>The number of headers per stored bit.</summary>
    public const int CommitmentEvery = 16;

    /// <summary>The maximum number of stored bits. A longer chain that still has too little work is abandoned.</summary>
    public const int MaxCommitments = 1 << 16;

    /// <summary>The number of headers buffered in the second round: those of 64 stored bits.</summary>
    public const int BufferSize = 64 * CommitmentEvery;

    private readonly NetworkParameters _parameters;
    private readonly HeaderEntry _start;
    private readonly UInt256 _least;
    private readonly ulong _salt;
    private readonly List<byte> _bits = [];
    private readonly Queue<BlockHeader> _buffer = new();
    private UInt256 _work;
    private uint _lastBits;
    private int _height;

    /// <summary>Starts the first round.</summary>
    /// <param name="parameters">The network.</param>
    /// <param name="start">The block that the headers build on.</param>
    /// <param name="least">The sufficient amount of work.</param>
    /// <param name="salt">A secret random number.</param>
    public HeaderPresync(NetworkParameters parameters, HeaderEntry start, UInt256 least, ulong salt)
    {
        (_parameters, _start, _least, _salt) = (parameters, start, least, salt);
        Rewind();
    }

    /// <summary>Whether the work was sufficient and the headers are being downloaded again.</summary>
    public bool IsSecondRound { get; private set; }

    /// <summary>The numbers of stored bits and buffered headers.</summary>
    public (int Bits, int Headers) Held => (_bits.Count, _buffer.Count);

    /// <summary>The approximate memory in bytes.</summary>
    public long Bytes => _bits.Count + ((long)BlockHeader.Size * _buffer.Count);

    /// <summary>The last header received. Request the headers after it next.</summary>
    public Hash256 Last { get; private set; }

    /// <summary>Processes the next headers.</summary>
    /// <param name="headers">Consecutive headers after <see cref="Last"/> with valid proof of work.</param>
    /// <param name="isFull">Whether the message was full, so that there may be more headers.</param>
    /// <param name="kept">Receives the headers that are worth keeping.</param>
    /// <returns>True to continue.</returns>
    public bool Take(ReadOnlySpan<BlockHeader> headers, bool isFull, List<BlockHeader> kept)
    {
        foreach (var header in headers)
        {
            if (header.Previous != Last || !IsPossible(header.Bits)) return false;
            Last = header.Hash();
            _lastBits = header.Bits;
            _height++;
            _work += Target.Work(header.Bits);
            if (!(IsSecondRound ? VerifyCommitment() : StoreCommitment())) return false;
            if (IsSecondRound) _buffer.Enqueue(header);
        }

        var isEnough = _work >= _least;
        if (!IsSecondRound)
        {
            if (!isEnough) return isFull;
            IsSecondRound = true;
            Rewind();
            return true;
        }

        // The same amount of work is sufficient again, so the remaining headers can be released.
        while (_buffer.Count > (isEnough ? 0 : BufferSize)) kept.Add(_buffer.Dequeue());
        return !isEnough && isFull;
    }

    private void Rewind()
    {
        (_work, Last, _lastBits, _height) = (_start.ChainWork, _start.Hash, _start.Header.Bits, _start.Height);
    }

    private bool StoreCommitment()
    {
        if (_height % CommitmentEvery != 0) return true;
        if (_bits.Count >= MaxCommitments) return false;
        _bits.Add(Bit());
        return true;
    }

    private bool VerifyCommitment()
    {
        if (_height % CommitmentEvery != 0) return true;
        var place = (_height / CommitmentEvery) - (_start.Height / CommitmentEvery) - 1;
        return place >= _bits.Count || _bits[place] == Bit();
    }

    private byte Bit() => (byte)(StableHash.Mix(StableHash.Mix(_salt, Last.Word0), Last.Word1) & 1);

    /// <summary>The exact target cannot be verified without the earlier headers, but the size of its changes can.</summary>
    private bool IsPossible(uint bits)
    {
        if (!Target.TryOf(bits, _parameters.EasiestTarget, out var target)) return false;
        if (!Retargeting.StartsPeriod(_height + 1, _parameters)) return bits == _lastBits;
        var before = CompactBits.Decode(_lastBits, out _, out _);
        var easiest = before.MultiplyDivide(4, 1);
        var hardest = before.MultiplyDivide(1, 4);
        return target <= (easiest < _parameters.EasiestTarget ? easiest : _parameters.EasiestTarget)
            && target >= CompactBits.Decode(CompactBits.Encode(hardest), out _, out _);
    }
}
