using System.Diagnostics;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Mining.Hashing;
using Faultline.Systems.BlockChain;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Mining;

/// <summary>Mines blocks with real proof of work, on several threads in real time.</summary>
/// <remarks>
/// The result does not depend on the number of threads: nonces are tried in batches, and the first batch with a valid one counts. When
/// all nonces are exhausted, the header's time is increased by one second.
/// </remarks>
public static class Miner
{
    /// <summary>The number of nonces that a thread takes at a time: about ten milliseconds of work.</summary>
    private const long Piece = 1 << 17;

    private static readonly TimeSpan WarmUpTime = TimeSpan.FromSeconds(0.3);

    /// <summary>Mines until a block is found or the time limit is reached.</summary>
    /// <param name="request">The request.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>The result.</returns>
    /// <exception cref="ArgumentException">The header's bits are not a valid target.</exception>
    public static MiningReport Run(MiningRequest request, CancellationToken cancellation = default)
    {
        if (!Target.TryOf(request.Header.Bits, UInt256.MaxValue, out var target))
            throw new ArgumentException($"the bits {request.Header.Bits:x8} are no target", nameof(request));
        WarmUp(request.Header);
        var work = new Work(request, target, cancellation);
        Threads.Run(work.Search, request.Threads);
        cancellation.ThrowIfCancellationRequested();
        return new MiningReport(work.Found, work.Hashes, work.Elapsed, request.Threads, NonceSearch.Widths[0]);
    }

    /// <summary>Makes the compiler optimize the search, so that only the search is measured.</summary>
    private static void WarmUp(in BlockHeader header)
    {
        var search = NonceSearch.For(header, UInt256.Zero);
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < WarmUpTime;) search.Find(0, Piece / 64);
    }

    /// <summary>A search that threads share.</summary>
    private sealed class Work(MiningRequest request, UInt256 target, CancellationToken cancellation)
    {
        private readonly Stopwatch _watch = Stopwatch.StartNew();
        private readonly Lock _lock = new();
        private long _next = -1;
        private long _hashes;
        private long _foundAt = long.MaxValue;

        public BlockHeader? Found { get; private set; }

        public long Hashes => _hashes;

        public TimeSpan Elapsed { get; private set; }

        public void Search()
        {
            var (header, search) = (request.Header, NonceSearch.For(request.Header, target));
            while (!IsOver() && Interlocked.Increment(ref _next) is var piece && piece < Volatile.Read(ref _foundAt))
            {
                // Positions count on over the nonces of one header to those of the next second.
                var start = (request.Header.Nonce / Piece * Piece) + (piece * Piece);
                var time = unchecked(request.Header.Time + (uint)(start / NonceSearch.Nonces));
                if (time != header.Time)
                {
                    header = header with { Time = time };
                    search = NonceSearch.For(header, target);
                }

                var from = piece == 0 ? request.Header.Nonce : (uint)(start % NonceSearch.Nonces);
                var count = Piece - (from % Piece);
                var nonce = search.Find(from, count);
                Interlocked.Add(ref _hashes, nonce is { } at ? at - from + 1L : count);
                if (nonce is { } found) Keep(piece, header with { Nonce = found });
                request.Progress?.Invoke(Volatile.Read(ref _hashes), _watch.Elapsed);
            }

            lock (_lock) Elapsed = _watch.Elapsed;
        }

        private bool IsOver() => cancellation.IsCancellationRequested || (request.TimeLimit is { } limit && _watch.Elapsed >= limit);

        private void Keep(long piece, BlockHeader header)
        {
            lock (_lock)
            {
                if (piece >= _foundAt) return;
                _foundAt = piece;
                Found = header;
            }
        }
    }
}
