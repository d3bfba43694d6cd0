using Faultline.Checking.Verdicts;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Mail.Checks;
using Faultline.Internet.Mail.Servers;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Users;
using Faultline.Internet.Mail.Wire;
using Faultline.Systems;

namespace Faultline.Internet.Mail;

/// <summary>Mail: servers with mailboxes and durable queues, relays, and the users who write to each other.</summary>
public sealed class MailSystem : SystemDefinition, IHasStatistics
{
    private readonly IReadOnlyDictionary<string, NodeId>? _transports;

    /// <summary>Creates the system.</summary>
    public MailSystem()
    {
    }

    /// <summary>The system with domains of others, and the nodes that stand for their servers.</summary>
    internal MailSystem(IReadOnlyDictionary<string, NodeId> transports) => _transports = transports;

    public override string Name => "mail";

    public override string Summary => "mail servers with durable queues and mailboxes, relays, and users who write to each other";

    public override string Source => "RFC 5321, 3464; Postfix";

    public override int DefaultNodes => 6;

    public override int LeastNodes => 2;

    public override decimal DefaultRate => 20;

    public override IReadOnlyDictionary<string, string> RealDefaults => MailSettings.RealDefaults;

    public override IReadOnlyList<SystemOption> Options => MailSettings.Options;

    public override MessageCodec Codec { get; } = MessageCodec.Combine(new SmtpCodec(), new DnsCodec());

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        var world = new MailWorld(cluster);
        var bound = world.Settings.Bound;
        return
        [
            new CheckedPromise(
                "mail-arrives",
                $"{bound.TotalSeconds:0.#} s after a server took a mail and the last fault, each recipient has it or its sender was told",
                bound, times => new MailArrives(world, times)),
            new CheckedPromise(
                "one-outcome",
                "a mail arrives or comes back, and both only if an answer was lost; it comes back for a wrong address or if it is too old",
                () => new ArrivesOrComesBack(world)),
            new CheckedPromise("no-doubles", "no mailbox has a mail twice", () => new NoDoubles(world)),
            new CheckedPromise(
                "genuine-mail",
                "nobody gets mail in the name of a user who did not send it, or a report about a mail that he did not send",
                () => new GenuineMail(world)),
            new CheckedPromise(
                "bounded-queue", $"at most {world.Settings.MaxQueued} mails and their reports wait in a server",
                () => new BoundedQueue(world)),
            Promise.Progress(TimeSpan.FromSeconds(20)),
        ];
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self)
    {
        var world = new MailWorld(cluster, _transports);
        return world.Servers.Contains(self) || world.Relays.Contains(self) ? [MailStore.Format] : [];
    }

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        var world = new MailWorld(cluster, _transports);
        return self == world.Names ? new NameServerNode(world)
            : self == world.Attacker ? new AttackerNode(world)
            : new MailServerNode(world, self);
    }

    public override Node CreateClient(Cluster cluster, NodeId self) => new SenderNode(new MailWorld(cluster, _transports), self);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new MailStatistics();

    public override Workload CreateWorkload(Cluster cluster) => new MailWorkload(new MailWorld(cluster, _transports));
}
