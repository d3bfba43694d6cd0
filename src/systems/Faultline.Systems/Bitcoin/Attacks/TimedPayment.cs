using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.Bitcoin.Transactions;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>Mines honestly, and sends its peers one transaction at a set time.</summary>
/// <remarks>Two such nodes on different sides of a partition can spend a coin twice without any hash rate.</remarks>
/// <param name="transaction">The transaction.</param>
/// <param name="time">When it is sent.</param>
/// <param name="rival">A transaction that can replace it; null if the node reports no outcome.</param>
internal sealed class TimedPayment(Transaction transaction, DateTimeOffset time, Transaction? rival = null)
    : MiningStrategy
{
    private ChainState? _chain;

    public override IReadOnlyList<Handout> Handouts { get; } = [new Handout(transaction, NotBefore: time)];

    public override bool MeansItsDecisions => true;

    public override void Begin(ChainState chain) => _chain = chain;

    public override string? Outcome(MiningView view)
    {
        if (_chain is null || rival is null) return null;
        if (_chain.HeightOf(rival) is not null) return AttackPlan.TakenBack;
        return _chain.HeightOf(transaction) is null ? "has no confirmed payment" : "has paid, and the payment stands";
    }
}
