using System.Text.RegularExpressions;
using Faultline.Checking.Formats;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;

namespace Faultline.Benchmarks.Bugs;

/// <summary>A bug that the tracker or the change log of a system describes.</summary>
/// <param name="Id">Its number there, or a name. Its scenario is <c>bug-ID.yaml</c>.</param>
/// <param name="Buggy">A version that has it.</param>
/// <param name="Symptom">A regular expression for the guarantee and the words of a finding.</param>
/// <param name="Fixed">A version without it; null if none can be installed.</param>
internal sealed record PublishedBug(string Id, SystemVersion Buggy, string Symptom, SystemVersion? Fixed = null)
{
    private static readonly SystemVersion DebianEtcd = new("etcd", "3.4.23", "/usr/bin/etcd");
    private static readonly SystemVersion DebianRedis = new("redis", "7.0.15", "/usr/bin/redis-server");
    private static readonly SystemVersion OldEtcd = new("etcd", "3.4.3"), OldRedis = new("redis", "7.0.0");
    private static readonly SystemVersion NewRedis = new("redis", "8.8.0");
    private static readonly SystemVersion NewEtcd = new("etcd", "3.5.16", "/usr/bin/etcd", "trixie");
    private static readonly SystemVersion NewNats = new("nats", "2.10.27", "/usr/sbin/nats-server", "trixie");

    /// <summary>All bugs. A finding counts for the first of its version that it shows.</summary>
    public static IReadOnlyList<PublishedBug> All { get; } =
    [
        new("11456", DebianEtcd, "a lock was granted", NewEtcd),
        new("15220", DebianEtcd, "after a notice of progress", NewEtcd),
        new("15247", DebianEtcd, "before its time is over|revoked lease was renewed", NewEtcd)
        {
            Trigger = static run => run.Has("slow-disk"),
        },
        new("15271", DebianEtcd, "a watch has gone back", NewEtcd)
        {
            Trigger = static run => run.Logs("restored snapshot"),
        },
        new("17529", DebianEtcd, "missed several revisions", NewEtcd)
        {
            Trigger = static run => run.Uses("compact"),
        },
        new("17642", DebianEtcd, "far more time left", NewEtcd)
        {
            Trigger = static run => run.Logs("lost leader"),
        },
        new("18089", DebianEtcd, "missed one revision", NewEtcd)
        {
            Trigger = static run => run.Uses("compact"),
        },
        new("18810", DebianEtcd, "nil pointer") { Trigger = static run => run.Uses("defragment") },
        new("20221", DebianEtcd, "from before its start") { Trigger = static run => run.Logs("restored snapshot") },
        new("12578", DebianEtcd, "still waits")
        {
            Trigger = static run => run.Logs(@"(?s)lastindex: 0,(?!.*voters=\(\d)"),
        },
        new("17780", DebianEtcd, "revision has gone back|different revisions", NewEtcd)
        {
            Trigger = static run => run.Uses("compact"),
        },
        new("11414", OldEtcd, "refuses the password", new("etcd", "3.4.7")),
        new("11613", OldEtcd, "deleted role .* has returned", new("etcd", "3.4.7"))
        {
            Trigger = static run => run.Uses("defragment") && !run.Has("power-loss", "slow-disk"),
        },
        new("12535", OldEtcd, "(outlived its|cannot be renewed.*) \"?lease -|different revisions", DebianEtcd)
        {
            Trigger = static run => run.Uses("leases") && run.Logs("unexpected Attach error"),
        },
        new("14370", OldEtcd, "revision has gone back|role .* is lost|^linearizable", DebianEtcd)
        {
            // Two bugs of compactions have these symptoms as well.
            Trigger = static run => run.Nodes == 1 && (!run.Uses("compact") || run.CommitsWhileDiskStalls()),
        },
        new("10737", OldRedis, "^set-elements", DebianRedis) { Trigger = static run => run.Uses("snapshots") },
        new("10764", OldRedis, "another key than it named.*bzmpop", DebianRedis),
        new("10767", OldRedis, "SIGABRT", DebianRedis) { Trigger = static run => run.Logs("zrangestore") },
        new("10786", OldRedis, "does not follow the protocol", DebianRedis),
        new("11688", OldRedis, @"after its timeout.* 0\.001", DebianRedis),
        new("12898", OldRedis, "has changed without a command: entries-read", NewRedis),
        new("lag", OldRedis, "the lag of a group", NewRedis),
        new("11004", new("redis", "7.0.4"), "^set-elements", DebianRedis)
        {
            Trigger = static run => run.Uses("everysec"),
        },
        new("13004", new("redis", "7.2.0"), "after its timeout.*xreadgroup", NewRedis),
        new("4777", new("nats", "2.9.10", "/usr/sbin/nats-server"), "but has confirmed it at", NewNats)
        {
            Trigger = static run => run.Has("crash") && (run.Uses("repeat") || run.Uses("expect")),
        },
        new("g2-item", new("postgres", "12.3"), "^serializable", new("postgres", "13.2")),
    ];

    /// <summary>Says whether a run has what the bug needs. Default: each run has.</summary>
    private Func<FailedRun, bool> Trigger { get; init; } = static _ => true;

    /// <summary>Gets whether a finding has its symptom and its trigger.</summary>
    public bool Shows(TimedFinding found) =>
        Regex.IsMatch(found.Words, Symptom) && Trigger(new FailedRun(found.Folder));

    private sealed class FailedRun(string folder)
    {
        private readonly RunFile _file = RunFile.Read(Path.Combine(folder, RunFolder.RunName));

        public int Nodes => _file.Settings.Nodes;

        /// <summary>Gets whether it has faults of all these kinds.</summary>
        public bool Has(params string[] kinds) => kinds.All(kind => _file.Plan.Faults.Any(fault => fault.Kind == kind));

        /// <summary>Gets whether an option has a value, alone or in a list.</summary>
        public bool Uses(string value) => _file.Settings.Options.Values.Any(list => list.Split(',').Contains(value));

        /// <summary>Gets whether a write has begun and succeeded while a disk did nothing.</summary>
        public bool CommitsWhileDiskStalls()
        {
            using var lines = File.OpenText(Path.Combine(folder, "history.jsonl"));
            var commits = HistoryFile.Read(lines, null, null).History.Entries
                .Where(static entry => entry.Result is KvCommit).ToList();
            return _file.Plan.Faults.Where(static fault => fault is SlowDiskFault { Stalls: true }).Any(stall =>
                commits.Exists(commit => commit.Invoked.Time > stall.Start && commit.Completed.Time < stall.End));
        }

        /// <summary>Gets whether the log of a host matches a regular expression.</summary>
        public bool Logs(string pattern) =>
            Directory.GetFiles(folder, "*.log").Any(log => Regex.IsMatch(File.ReadAllText(log), pattern));
    }
}
