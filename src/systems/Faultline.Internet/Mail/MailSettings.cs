using Faultline.Internet.Shared;

namespace Faultline.Internet.Mail;

/// <summary>The validated options of <see cref="MailSystem"/>.</summary>
internal sealed class MailSettings(SystemOptions options)
{
    public const string ForgedSenders = "forged-senders";
    public const string Smuggling = "smuggling";

    public const string EarlyAnswer = "early-250";
    public const string ForgottenRecipients = "forgotten-recipients";
    public const string FinalErrors = "final-errors";
    public const string RawLines = "raw-lines";
    public const string EndlessQueue = "endless-queue";

    private const int Kilobyte = 1024;

    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("relays", "2", "number of relays that take mail for domains whose server does not answer"),
        new("users", "8", "number of mailboxes of each domain"),
        new("forwards", "some", "whose mail is forwarded to another domain: one user's in each, nobody's, or that of users who forward to "
            + "each other", "some", "none", "mutual"),
        new("mailboxes", "users", "which addresses have a mailbox: those of users, or all", "users", "all"),
        new("retry", "1000", "time until a failed delivery is tried again, in milliseconds; later as long as the mail has waited"),
        new("longest-retry", "5000", "longest time between two tries in milliseconds"),
        new("back-off", "on", "whether the time between tries grows", "on", "off"),
        new("jitter", "on", "whether that time is up to a quarter longer, at random", "on", "off"),
        new("lifetime", "20", "time after which a mail that cannot be delivered goes back to its sender, in seconds"),
        new("limits", "on", "whether a domain gets at most 20 connections at once, and none for a while if its servers do not answer",
            "on", "off"),
        new("rate", "0", "maximum number of mails per second from a server to one domain; 0 for no limit"),
        new("timeout", "5", "how long a client waits for the answer to a command, in seconds; twice as long after a mail"),
        new("connect-timeout", "2000", "how long a client waits for a server's greeting, in milliseconds"),
        new("resend", "1000", "retransmission timeout in milliseconds; 0 if the network retransmits"),
        new("queue", "2000", "maximum queue length of a server; further mails get a temporary error"),
        new("drop-doubles", "on", "whether a mailbox drops duplicates", "on", "off"),
        new("hops", "50", "number of servers after which a mail is refused as lost in a loop; 0 for no limit"),
        new("greylist", "0", "time for which mail from an unknown server gets a temporary error, in seconds"),
        new("addresses", "1", "number of addresses from which a server sends, chosen at random for each try"),
        new("answer-after", "0", "time that a server works on a mail before it answers, in milliseconds"),
        new("check-recipients", "on", "whether servers refuse unknown recipients while the sender is connected", "on", "off"),
        new("rewrite-after", "64", "kilobytes after which the file of a queue is rewritten") { IsThreshold = true },
        new("attack", "none", "who attacks: a node that sends mail in the names of users, or one that hides a second mail in the first",
            "none", ForgedSenders, Smuggling),
        new("mistake", "none", "plant a bug, to see the checks find it",
            "none", EarlyAnswer, ForgottenRecipients, FinalErrors, RawLines, EndlessQueue),
    ];

    /// <summary>The times of RFC 5321 and of Postfix.</summary>
    public static IReadOnlyDictionary<string, string> RealDefaults { get; } = new Dictionary<string, string>
    {
        ["retry"] = "300000",
        ["longest-retry"] = "4000000",
        ["lifetime"] = "432000",
        ["timeout"] = "300",
        ["connect-timeout"] = "30000",
        ["resend"] = "0",
        ["queue"] = "250000",
        ["rewrite-after"] = "65536",
        ["forwards"] = "none",
        ["mailboxes"] = "all",
    };

    public int Relays { get; } = options.Number("relays");

    public int Users { get; } = options.Number("users", 1);

    public string Forwards { get; } = options["forwards"];

    /// <summary>Whether every address has a mailbox.</summary>
    public bool TakesAll { get; } = options["mailboxes"] == "all";

    public Backoff Retries { get; } =
        new Backoff(options.Milliseconds("retry", 1), options.Milliseconds("longest-retry", options.Number("retry")));

    public bool HasJitter { get; } = options.IsOn("jitter");

    public bool BacksOff { get; } = options.IsOn("back-off");

    public TimeSpan Lifetime { get; } = TimeSpan.FromSeconds(options.Number("lifetime"));

    public bool HasLimits { get; } = options.IsOn("limits");

    public int Rate { get; } = options.Number("rate");

    public TimeSpan Timeout { get; } = TimeSpan.FromSeconds(options.Number("timeout", 1));

    /// <summary>The time after which a server answers even if a step has failed: the client still waits then.</summary>
    public TimeSpan LongestStep => AnswerAfter + (Timeout / 5);

    public TimeSpan ConnectTimeout { get; } = options.Milliseconds("connect-timeout", 1);

    public TimeSpan Resend { get; } = options.Milliseconds("resend");

    public int MaxQueued { get; } = options.Number("queue");

    public bool DropsDoubles { get; } = options.IsOn("drop-doubles");

    public int MaxHops { get; } = options.Number("hops");

    public TimeSpan Greylisting { get; } = TimeSpan.FromSeconds(options.Number("greylist"));

    public int Addresses { get; } = Math.Clamp(options.Number("addresses"), 1, byte.MaxValue);

    public TimeSpan AnswerAfter { get; } = options.Milliseconds("answer-after");

    public bool ChecksRecipients { get; } = options.IsOn("check-recipients");

    public long RewriteAfter { get; } = (long)Kilobyte * options.Number("rewrite-after");

    public string Attack { get; } = options["attack"];

    public string Mistake { get; } = options["mistake"];

    /// <summary>Within which time after it was accepted, and after the last fault, a mail has arrived or is back.</summary>
    public TimeSpan Bound => Lifetime + (2.5 * Retries.Longest) + (2 * Timeout);
}
