using Faultline.Checking.Verdicts;
using Faultline.Internet.Phone.Charges;
using Faultline.Internet.Phone.Checks;
using Faultline.Internet.Phone.Switches;
using Faultline.Internet.Phone.Users;
using Faultline.Internet.Phone.Wire;
using Faultline.Systems;

namespace Faultline.Internet.Phone;

/// <summary>The telephone network: phones that speak SIP, and switches with circuits between them.</summary>
public sealed class PhoneSystem : SystemDefinition, IHasStatistics
{
    private readonly IPhoneAddresses? _addresses;

    /// <summary>Creates the system.</summary>
    public PhoneSystem()
    {
    }

    /// <summary>The system with real sockets.</summary>
    internal PhoneSystem(IPhoneAddresses addresses) => _addresses = addresses;

    public override string Name => "phone";

    public override string Summary => "the telephone network: phones that speak SIP, and switches that join their calls over circuits";

    public override string Weakness => "a call does not survive its switches, and a full network blocks calls";

    public override string Source => "RFC 3261, 6026, 7339; Q.763; Kelly, Loss Networks (1991)";

    public override int LeastNodes => 2;

    public override int MostNodes => 200;

    public override decimal DefaultRate => 3;

    public override IReadOnlyDictionary<string, string> RealDefaults { get; } =
        new Dictionary<string, string> { ["circuits"] = "4000", ["session"] = "1800000", ["audit"] = "60000" };

    public override IReadOnlyList<SystemOption> Options => PhoneSettings.Options;

    public override MessageCodec Codec { get; } = MessageCodec.Combine(new SipCodec(), new TrunkCodec());

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        var settings = new PhoneSettings(cluster.Options);
        var bound = CallCheck.Bound;
        CheckedPromise[] ofOldSoftware = settings.HasOldSoftware
            ?
            [
                new CheckedPromise(
                    "own-resets", "no switch resets itself because another one comes back", default, static times => new OwnResets(times)),
            ]
            : [];
        return
        [
            new CheckedPromise(
                "soon-heard", $"callers hear within {SoonHeard.Limit.TotalSeconds} s that it rings, or why not", bound,
                static times => new SoonHeard(times)),
            new CheckedPromise(
                "calls-last", "a call lasts until somebody hangs up, unless there are faults", bound, static times => new CallsLast(times)),
            new CheckedPromise(
                "same-state", $"{bound.TotalSeconds} s after any change and the last fault, both ends of a call are connected or none is",
                bound, static times => new SameState(times)),
            new CheckedPromise(
                "answers-acknowledged", "whoever answers a call hears that the answer has arrived", bound,
                static times => new AnswersAcknowledged(times)),
            new CheckedPromise("one-call-per-circuit", "no circuit has two calls", bound, times => new OneCallPerCircuit(settings, times)),
            new CheckedPromise(
                "no-leaks", $"{bound.TotalSeconds} s after a call and the last fault, its circuits are free", bound,
                static times => new NoLeaks(times)),
            new CheckedPromise(
                "one-charge", "an answered call is charged once, even if switches fail; no other one is, and none to the emergency number",
                bound, static times => new OneCharge(times)),
            .. ofOldSoftware,
            Promise.Progress(bound),
        ];
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => self.IsClient ? [] : [ChargeBook.Format];

    public override Node CreateNode(Cluster cluster, NodeId self) => new SwitchNode(new PhoneWorld(cluster, _addresses), self);

    public override Node CreateClient(Cluster cluster, NodeId self) => new PhoneNode(new PhoneWorld(cluster, _addresses), self);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new PhoneStatistics();

    public override Workload CreateWorkload(Cluster cluster) => new CallWorkload(new PhoneWorld(cluster, _addresses));
}
