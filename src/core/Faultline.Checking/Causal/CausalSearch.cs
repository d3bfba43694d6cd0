namespace Faultline.Checking.Causal;

/// <summary>Looks for the bad patterns that violate causal consistency.</summary>
/// <remarks>
/// For reads and writes with distinct values, a history satisfies a model if and only if it contains none of the model's bad patterns
/// (Bouajjani et al. 2017, theorems for CC, CCv and CM). Of each process's writes that precede a read, only the last one to the read's key
/// is checked, because the others precede that one.
/// </remarks>
internal sealed class CausalSearch(ReadsFrom history, long limit, CancellationToken cancellation)
{
    /// <summary>The order that the last result is based on.</summary>
    public Precedence Precedence { get; private set; } = new(history);

    /// <summary>Whether the search hit its step limit; a null result is then inconclusive.</summary>
    public bool IsOutOfSteps { get; private set; }

    /// <summary>The first contradiction; null if there is none.</summary>
    public Contradiction? Find(CausalModel model)
    {
        var thinAir = Array.IndexOf(history.SourceOf, ReadsFrom.ThinAir);
        if (thinAir >= 0) return new Contradiction(CausalPattern.ThinAirRead, thinAir, []);
        if (!Precedence.TrySort(out var sorted))
            return new Contradiction(CausalPattern.CyclicCO, -1, Precedence.ShortCycle(sorted));
        return FindReplaced() ?? model switch
        {
            CausalModel.CausalConvergence => FindDivergence(),
            CausalModel.CausalMemory => FindConfusion(),
            _ => null,
        };
    }

    private Contradiction? FindReplaced()
    {
        for (var read = 0; read < history.Count; read++)
        {
            var source = history.SourceOf[read];
            if (source == ReadsFrom.Nothing) continue;
            foreach (var lane in history.WritesOf[history.KeyOf[read]])
            {
                var write = lane.LastBefore(Precedence.CountBefore(read, lane.Process));
                if (write < 0 || write == source) continue;
                if (source == ReadsFrom.Initial)
                    return new Contradiction(CausalPattern.WriteCOInitRead, read, Precedence.Path(write, read)!);
                if (!Precedence.Precedes(source, write)) continue;
                var replaced = new Link(write, source, LinkKind.Replaced, read);
                return new Contradiction(CausalPattern.WriteCORead, read, [.. Precedence.Path(source, write)!, replaced]);
            }
        }

        return null;
    }

    private Contradiction? FindDivergence()
    {
        for (var read = 0; read < history.Count; read++)
        {
            var source = history.SourceOf[read];
            if (source < 0) continue;
            foreach (var lane in history.WritesOf[history.KeyOf[read]])
            {
                var write = lane.LastBefore(Precedence.CountBefore(read, lane.Process));
                if (write < 0 || write == source || Precedence.Precedes(write, source)) continue;
                Precedence.Note(new Link(write, source, LinkKind.Replaced, read));
            }
        }

        return Precedence.TrySort(out var sorted)
            ? null
            : new Contradiction(CausalPattern.CyclicCF, -1, Precedence.ShortCycle(sorted));
    }

    private Contradiction? FindConfusion()
    {
        var causal = Precedence;
        foreach (var process in history.Order.Processes)
        {
            cancellation.ThrowIfCancellationRequested();
            int[] reads = [.. process.Where(operation => history.SourceOf[operation] != ReadsFrom.Nothing)];
            if (reads.Length < 2) continue;
            Precedence = causal.Copy();
            var saturation = new Saturation(history, Precedence, reads, readsPrecede: false, limit, cancellation);
            if (saturation.Run() is { } contradiction) return contradiction;
            IsOutOfSteps |= saturation.IsOutOfSteps;
        }

        return null;
    }
}
