using System.Diagnostics;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using static Faultline.Programs.Tests.Disks.DiskRuns;

namespace Faultline.Programs.Tests.Disks;

/// <summary>Debian's servers and tools under faults of their disk.</summary>
[Slow]
public sealed class ServerTests : IDisposable
{
    private const string Postgres = "/usr/lib/postgresql";

    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-data-").FullName;

    private static string User => Environment.IsPrivilegedProcess ? "setpriv --reuid=postgres --regid=postgres --clear-groups" : "";

    [Theory]
    [InlineData("redis", DiskModel.Xfs, 20)]
    [InlineData("postgres", DiskModel.Ext4, 10)]
    [InlineData("redis", DiskModel.Ext4, 200, Explicit = true)]
    [InlineData("redis", DiskModel.Xfs, 200, Explicit = true)]
    [InlineData("postgres", DiskModel.Ext4, 200, Explicit = true)]
    [InlineData("postgres", DiskModel.Xfs, 200, Explicit = true)]
    [InlineData("postgres", DiskModel.Posix, 200, Explicit = true)]
    public void A_server_loses_no_commit_in_aimed_power_losses(string kind, DiskModel model, int losses)
    {
        var server = kind == "redis" ? Redis() : PostgresWith("full_page_writes=on");

        var (result, lines) = Run(server, model, Aimed(losses, 2.4 * Second, calm: 2 * Second), client: Counter(kind));

        Assert.True(result.Exits.Count == 0, $"{string.Join(", ", result.Exits)} after {Latest(result)}");
        Assert.Null(FirstLoss(lines));
        Assert.InRange(lines.Count(static line => line.StartsWith("found", StringComparison.Ordinal)), losses, int.MaxValue);
    }

    /// <summary>It creates a log, names it in its manifest, and only then syncs their folder. Linux keeps that order.</summary>
    [Theory]
    [InlineData(DiskModel.Posix, true)]
    [InlineData(DiskModel.Xfs, false)]
    public void Redis_needs_changes_of_names_in_their_order(DiskModel model, bool fails)
    {
        var loss = new PowerLossFault
        {
            Start = Second,
            End = 5 * Second,
            Nodes = Struck,
            When = new Moment { Event = Moment.Sync, Type = "/tmp/appendonlydir" },
            Keeps = Survivors.Newest,
        };

        Assert.Equal(fails, Run(Redis(), model, [loss], client: Counter("redis")).Result.Exits.Count > 0);
    }

    [Theory]
    [InlineData("off", true)]
    [InlineData("on", false)]
    public void PostgreSQL_survives_a_torn_page_only_with_full_page_writes(string setting, bool isDamaged)
    {
        var tears = Aimed(3, 4 * Second, calm: 2 * Second).Select(static loss => loss with
        {
            AtWrite = false,
            When = new Moment { Event = Moment.Disk, Type = "base/5/16384" },
            Keeps = Survivors.Torn,
        });

        var (result, lines) = Run(PostgresWith($"full_page_writes={setting}"), DiskModel.Ext4, tears, client: Counter("postgres"));

        Assert.Contains(result.Effects[0].Details, static words => words.Contains("rest of that write", StringComparison.Ordinal));
        Assert.Equal(isDamaged, result.Exits.Count > 0 || FirstLoss(lines) is not null);
    }

    /// <summary>Ganesan et al. (2017): its log has no checksums.</summary>
    [Fact]
    public void Redis_serves_a_damaged_value_without_an_error()
    {
        var client = Shell("redis-cli -h n1 -p 7000 set key $(printf %04000d 0); sleep 5; redis-cli -h n1 -p 7000 get key");
        Fault[] faults =
        [
            new DiskCorruptionFault { Start = Second, End = 2 * Second, Nodes = Struck, File = "appendonly.aof.1.incr.aof" },
            new CrashFault { Start = 2 * Second, End = 3 * Second, Nodes = Struck },
        ];

        Assert.Contains(Enumerable.Range(1, 5), seed => Run(Redis(), DiskModel.Ext4, faults, (ulong)seed, client).Lines
            is ["OK", { Length: > 3_900 } value, ..] && value != new string('0', 4_000));
    }

    /// <summary>Pillai et al. (2014): by default it syncs neither objects nor references before it renames them.</summary>
    [Theory]
    [InlineData("", "damaged")]
    [InlineData("-c core.fsync=all", "whole")]
    public void A_power_loss_after_a_commit_damages_a_repository_of_Git_unless_it_syncs_all(string syncs, string expected)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/git"), "git is not installed");
        var git = Shell($"""
            cd /tmp; if [ -d .git ]; then git fsck >&2 && git log >&2 && echo whole || echo damaged; exit; fi
            git init -q; git config user.name n1; git config user.email n1@localhost; sync
            echo text >file; git {syncs} add file; git {syncs} commit -qm first
            """);
        var loss = new PowerLossFault { Start = 10 * Second, End = 11 * Second, Nodes = Struck, Keeps = Survivors.Nothing };

        Assert.Equal([expected], Run(git, DiskModel.Ext4, [loss], client: Shell("sleep 13")).Lines);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static ProgramOptions Shell(string script) =>
        new("sh") { Arguments = ["-c", script], Environment = ProgramOptions.ShellVariables, Folder = "/" };

    private static ProgramOptions Counter(string kind) => Shell($"exec /usr/bin/python3 {PathOf("counter.py")} {kind}");

    /// <summary>Redis refuses a log whose end is damaged, and its manual advises the repair.</summary>
    /// <remarks>The folder is made for it, so that its name is durable under each model.</remarks>
    private static ProgramOptions Redis()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/redis-server"), "Redis is not installed");
        return Shell("""
            cd /tmp; exec >&2; [ ! -d appendonlydir ] || echo y | redis-check-aof --fix appendonlydir/appendonly.aof.manifest
            mkdir -p appendonlydir; sync .
            exec redis-server --port 7000 --protected-mode no --save "" --appendonly yes --appendfsync always
            """);
    }

    private static string Latest(ProgramResult result) =>
        string.Join('\n', result.Effects.LastOrDefault(static effect => effect.Details.Count > 0)?.Details ?? []);

    private ProgramOptions PostgresWith(string setting)
    {
        Assert.SkipUnless(Directory.Exists(Postgres), "PostgreSQL is not installed");
        var programs = Directory.GetDirectories(Postgres).Max(StringComparer.Ordinal) + "/bin";
        using var init = Process.Start("sh", ["-c", $"""
            cd {_folder}; {(User.Length > 0 ? "chown postgres ." : "")}
            {User} {programs}/initdb -D . -U postgres -A trust --locale=C --wal-segsize=1 --no-sync --data-checksums >/dev/null &&
                echo 'host all all all trust' >>pg_hba.conf
            """]);
        init.WaitForExit();
        Assert.Equal(0, init.ExitCode);
        return Shell($"rm -f postmaster.pid; exec {User} {programs}/postgres -D . -h '*' -k '' -p 7000 -N 5 -B 1MB -c {setting} "
            + "-c autovacuum=off -c max_logical_replication_workers=0 -c recovery_init_sync_method=syncfs") with
        {
            Folder = _folder,
        };
    }
}
