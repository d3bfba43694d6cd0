using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.Bitcoin.Transactions;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>Sends a payment to the payee and, at the same time, a transaction that spends the same coin to all other nodes.</summary>
/// <remarks>
/// Karame, Androulaki and Capkun, "Double-Spending Fast Payments in Bitcoin" (2012). The attack needs neither hash rate nor luck: a payee
/// that accepts unconfirmed payments sees one transaction, while miners see the other one first.
/// </remarks>
/// <param name="payment">The transaction for the payee.</param>
/// <param name="conflict">The transaction for all other nodes.</param>
/// <param name="payee">The payee.</param>
internal sealed class Race(Transaction payment, Transaction conflict, NodeId payee) : MiningStrategy
{
    private ChainState? _chain;

    public override IReadOnlyList<Handout> Handouts { get; } = [new Handout(payment, To: payee), new Handout(conflict, Except: payee)];

    public override void Begin(ChainState chain) => _chain = chain;

    public override string Outcome(MiningView view) =>
        _chain?.Coins.Find(conflict.Coin(0)) is null ? "has paid, and the payment stands" : AttackPlan.TakenBack;

    public override bool Wants(Transaction transaction) => transaction.Id != payment.Id;
}
