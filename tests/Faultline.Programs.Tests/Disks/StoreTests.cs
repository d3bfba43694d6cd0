using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using static Faultline.Programs.Tests.Disks.DiskRuns;

namespace Faultline.Programs.Tests.Disks;

/// <summary>Both directions: mistakes are found, and correct stores are not accused.</summary>
[Slow]
public sealed class StoreTests : IDisposable
{
    private const string Rollback = "pragma journal_mode = delete; pragma synchronous = ";
    private const string Wal = "pragma journal_mode = wal; pragma wal_autocheckpoint = 12; pragma synchronous = ";

    private readonly Compiler _compiler = new();
    private string? _program;

    [Theory]
    [InlineData("no-sync-before-rename", DiskModel.Xfs)]
    [InlineData("no-sync-of-folder", DiskModel.Ext4)]
    [InlineData("header-before-data", DiskModel.Ext4)]
    [InlineData("no-checksum", DiskModel.Ext4)]
    [InlineData("sync-tried-again", DiskModel.Ext4)]
    [InlineData("early-answer", DiskModel.Ext4)]
    public void A_classic_mistake_fails_within_20_seeds_and_its_mended_twin_holds(string kind, DiskModel model)
    {
        IEnumerable<Fault> Faults(int losses) => Aimed(losses, Second).SelectMany(loss => kind != "sync-tried-again"
            ? (Fault[])[loss]
            : [new IoErrorFault { Start = loss.Start - (0.25 * Second), End = loss.Start - (0.1 * Second), Nodes = Struck }, loss]);

        Assert.Contains(
            Enumerable.Range(1, 20), seed => FirstLoss(Run(Store(kind, "mistaken"), model, Faults(3), (ulong)seed).Lines) is not null);
        Assert.All(Enum.GetValues<DiskModel>(), any => AssertHolds(Run(Store(kind, "mended"), any, Faults(40)).Lines, 40));
    }

    [Theory]
    [InlineData("sqlite", Rollback + "extra")]
    [InlineData("sqlite", Wal + "full")]
    [InlineData("lmdb", "0")]
    [InlineData("lmdb", "80000")] // MDB_WRITEMAP
    public void A_library_loses_no_commit_in_200_aimed_power_losses(string kind, string setting) => Assert.All(
        Enum.GetValues<DiskModel>(), model => AssertHolds(Run(Store(kind, setting), model, Aimed(200, 0.6 * Second)).Lines, 200));

    /// <summary>
    /// It does not sync the folder after it has removed its journal, as its manual says and Pillai et al. (2014) found.
    /// </summary>
    [Fact]
    public void SQLite_with_a_rollback_journal_and_full_syncs_stays_whole_but_can_lose_its_last_commit() => Assert.All(
        Enum.GetValues<DiskModel>(), model =>
        {
            var lines = Run(Store("sqlite", Rollback + "full"), model, Aimed(200, 0.6 * Second)).Lines;

            Assert.Equal("lost", FirstLoss(lines));
            Assert.DoesNotContain("found -1", lines);
        });

    [Theory]
    [InlineData("sqlite", Rollback + "off")]
    [InlineData("lmdb", "10000")] // MDB_NOSYNC
    public void A_library_without_syncs_is_damaged(string kind, string setting)
    {
        var (result, lines) = Run(Store(kind, setting), DiskModel.Ext4, Aimed(30, 0.6 * Second));

        Assert.True(lines.Contains("found -1") || result.Exits.Count > 0);
    }

    public void Dispose() => _compiler.Dispose();

    private static void AssertHolds(string[] lines, int losses)
    {
        Assert.Null(FirstLoss(lines));
        Assert.Equal(losses + 1, lines.Count(static line => line.StartsWith("found", StringComparison.Ordinal)));
        Assert.InRange(lines.Length, 2 * losses, int.MaxValue);
    }

    private ProgramOptions Store(string kind, string setting)
    {
        Assert.SkipUnless(File.Exists("/usr/include/sqlite3.h"), "libsqlite3-dev is not installed");
        _program ??= _compiler.Compile(File.ReadAllText(PathOf("stores.c")), "-w", "-lsqlite3", "-l:liblmdb.so.0");
        return new ProgramOptions(_program) { Arguments = [kind, setting] };
    }
}
