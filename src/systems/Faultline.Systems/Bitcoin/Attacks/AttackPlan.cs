using System.Globalization;
using Faultline.Systems.Bitcoin.Analysis;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>The attack that the first node carries out, according to the options of the run.</summary>
internal static class AttackPlan
{
    /// <summary>The option's values.</summary>
    public const string None = "none", RaceName = "race", FinneyName = "finney", DoubleSpendName = "double-spend", SelfishName = "selfish",
        EclipseName = "eclipse", TimewarpName = "timewarp", HeaderSpamName = "header-spam",
        BothSidesName = "both-sides", OneSideName = "one-side";

    /// <summary>The outcome that a successful payment attack reports.</summary>
    public const string TakenBack = "has taken its payment back";

    /// <summary>The attacker and the node that is paid.</summary>
    public static readonly NodeId Attacker = NodeId.Node(1), Payee = NodeId.Node(2);

    /// <summary>
    /// The key for coins that the attacker takes back. It is separate from the one that its clients pay with; otherwise they could spend
    /// money that never becomes valid.
    /// </summary>
    private static readonly NodeId Purse = NodeId.Node(int.MaxValue);

    /// <summary>
    /// The maximum probability of a reversal for a payment to count as safe; the same as in Nakamoto's table (section 11).
    /// </summary>
    private const double MaxRisk = 0.001;

    /// <summary>The reason why the attack exceeds what the system tolerates, as a condition; null if it does not.</summary>
    public static string? WhyTooStrong(BitcoinSettings settings)
    {
        if (settings.Attack == EclipseName && CanSurround(settings))
        {
            var defences = settings.IsGuarded
                ? "which defences make unlikely but cannot prevent"
                : "and defences against eclipse attacks are off";
            return string.Create(
                CultureInfo.InvariantCulture, $"{settings.Accomplices + 1} nodes of one attacker surround {Payee}, {defences}");
        }

        if (settings.Attack == TimewarpName && settings.ShareOf(Attacker) > 0.5)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{Attacker} has {100 * settings.ShareOf(Attacker):0.#}% of the hash rate and builds only on its own blocks");
        }

        if (settings.Attack == HeaderSpamName && !settings.Sync.CountsWorkFirst)
        {
            return $"{Attacker} floods its peers with headers of little work, and nodes store headers before they check their total work";
        }

        if (settings.Attack is not (DoubleSpendName or SelfishName)) return null;
        var share = settings.ShareOf(Attacker);
        var odds = DoubleSpendOdds.Rosenfeld(share, settings.Confirmations);
        var what = settings.Attack == SelfishName ? "can reverse" : "reverses";
        return odds < MaxRisk ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{Attacker} has {100 * share:0.#}% of the hash rate, "
            + $"which {what} {100 * odds:0.##}% of payments with {settings.Confirmations} confirmations");
    }

    /// <summary>The outcome that formulas predict for the attack; null if there is none.</summary>
    public static string? Expected(BitcoinSettings settings)
    {
        var share = settings.ShareOf(Attacker);
        return settings.Attack switch
        {
            RaceName => string.Create(
                CultureInfo.InvariantCulture,
                $"expected in {100 * (1 - settings.ShareOf(Payee)):0.#}% of cases, unless {Payee} itself finds the next block"),
            FinneyName => Odds(confirmations: 0),
            DoubleSpendName => Odds(settings.Confirmations),
            SelfishName when share < 0.5 => string.Create(
                CultureInfo.InvariantCulture,
                $"expected with {100 * share:0.#}% of the hash rate: {100 * SelfishMining.Revenue(share, 0):0.0}% "
                + $"if no other miner builds on its branch in a tie, "
                + $"{100 * SelfishMining.Revenue(share, 1):0.0}% if all do (Eyal and Sirer 2014)"),
            _ => null,
        };

        string Odds(int confirmations) => string.Create(
            CultureInfo.InvariantCulture,
            $"expected with {100 * share:0.#}% of the hash rate: {100 * DoubleSpendOdds.Rosenfeld(share, confirmations):0.##}% of payments "
            + $"with {confirmations} confirmations are reversed (Rosenfeld 2014)");
    }

    /// <summary>
    /// The largest share of the hash rate, in whole thousandths, against which a payment with the given confirmations is safe (Rosenfeld
    /// 2014).
    /// </summary>
    public static double SafeShare(int confirmations)
    {
        var perMille = 0;
        while (DoubleSpendOdds.Rosenfeld((perMille + 1) / 1_000.0, confirmations) < MaxRisk) perMille++;
        return perMille / 1_000.0;
    }

    /// <summary>Creates the mining strategy of a node.</summary>
    public static MiningStrategy StrategyOf(BitcoinNetwork network, NodeId self)
    {
        if (network.Settings.Attack == EclipseName) return Owner(network.Settings) is var own && own.Contains(self)
            ? new Eclipse(Payee, own, network.Settings.AttackAt)
            : new HonestMining();
        if (network.Settings.Attack == BothSidesName && self.Number == network.Settings.Nodes)
            return new TimedPayment(Transactions(network).Conflict, network.Settings.AttackAt);
        if (self != Attacker || network.Settings.Attack == None) return new HonestMining();
        if (network.Settings.Attack == TimewarpName) return new Timewarp(network.Parameters);
        if (network.Settings.Attack == SelfishName) return new Selfish();
        if (network.Settings.Attack == HeaderSpamName) return new HeaderSpam(SpamOf(network));
        var (payment, conflict) = Transactions(network);
        return network.Settings.Attack switch
        {
            RaceName => new Race(payment, conflict, Payee),
            BothSidesName or OneSideName => new TimedPayment(payment, network.Settings.AttackAt, conflict),
            FinneyName => new DoubleSpend(payment, conflict, confirmations: 0),
            _ => new DoubleSpend(payment, conflict, network.Settings.Confirmations),
        };
    }

    /// <summary>Names the block of a chain in which the attacker's coin is spent, if there is one.</summary>
    public static IEnumerable<(string Name, string Value)> FactsOf(BitcoinNetwork network, ChainState chain)
    {
        if (network.Settings.Attack == None) yield break;
        var (payment, conflict) = Transactions(network);
        if (chain.HeightOf(payment) is { } paid) yield return ("Payment", $"in block {Figures.Count(paid)}");
        if (chain.HeightOf(conflict) is { } spent) yield return ("Double spend", $"in block {Figures.Count(spent)}");
    }

    /// <summary>
    /// Two transactions that spend the same coin: the payment that the payee sees, and the conflicting one that the attacker wants to
    /// confirm.
    /// </summary>
    public static (Transaction Payment, Transaction Conflict) Transactions(BitcoinNetwork network)
    {
        // Uses the attacker's last initial coin, because its clients' payments spend the first ones by name first.
        var key = network.KeyOf(Attacker);
        var coin = BitcoinNetwork.CoinsOfNode - 1;
        var spent = new Spending(network.Endowment.Coin(coin), network.Endowment.Outputs[coin], key);
        return (Pay(spent, KeyHash.Of(network.KeyOf(Payee).PublicKey)), Pay(spent, KeyHash.Of(network.KeyOf(Purse).PublicKey)));
    }

    /// <summary>
    /// Whether the attacker's nodes can take all outbound connections of the victim. If the victim does not know enough other nodes, it
    /// asks the seeds, none of which belong to the attacker.
    /// </summary>
    private static bool CanSurround(BitcoinSettings settings) => settings.Accomplices + 1 >= settings.OutboundOf(Payee);

    private static LowWorkChain SpamOf(BitcoinNetwork network) => new(
        network.Parameters, network.Headers.Genesis, network.Proof, network.HashesPerSecond * network.Settings.ShareOf(Attacker),
        network.Settings.Shock);

    /// <summary>The nodes of the attacker: itself and its accomplices.</summary>
    private static List<NodeId> Owner(BitcoinSettings settings) => [Attacker, .. settings.Cluster.Nodes.TakeLast(settings.Accomplices)];

    private static Transaction Pay(Spending spent, Hash256 keyHash)
    {
        const long Fee = 20_000;
        return TransactionSigner.Sign([spent], [TransactionOutput.To(spent.Output.Amount - Fee, keyHash)]);
    }
}
