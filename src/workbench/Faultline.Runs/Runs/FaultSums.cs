using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Runs;

/// <summary>Adds up faults and their effects by kind, for one run or for many.</summary>
internal sealed class FaultSums
{
    private readonly Dictionary<string, (int Count, int Inert, FaultEffect Effect)> _sums = [];

    public void Add(string kind, int count, int inert, FaultEffect effect)
    {
        if (!_sums.TryGetValue(kind, out var sum)) sum.Effect = new FaultEffect();
        sum.Effect.Add(effect);
        _sums[kind] = (sum.Count + count, sum.Inert + inert, sum.Effect);
    }

    /// <summary>Gets the kinds that have occurred, in the order of <see cref="FaultKinds.All"/>.</summary>
    public IEnumerable<FaultKindReport> Reports()
    {
        foreach (var kind in FaultKinds.All)
            if (_sums.GetValueOrDefault(kind.Name) is var (count, inert, effect) && count > 0)
                yield return new FaultKindReport(kind.Name, count, effect.ToString(), effect.Count) { Inert = inert, Amounts = effect };
    }
}
