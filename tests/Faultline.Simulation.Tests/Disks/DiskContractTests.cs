using System.Globalization;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Storage;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Tests.Disks;

/// <summary>The contract on the simulated disk: with open files as services use it, and as nodes do.</summary>
public sealed class DiskContractTests
{
    private const int Sector = DiskFile.SectorBytes;

    [Theory]
    [InlineData(DiskModel.Ext4)]
    [InlineData(DiskModel.Xfs)]
    [InlineData(DiskModel.Posix)]
    public void Open_files_reach_exactly_the_states_of_the_contract(DiskModel model) => Assert.All(
        DiskContract.All, one => Assert.Equal(one.States(model), States(one, model, asNode: false)));

    /// <summary>Their disk tears a write at any byte, never writes back, and drops failed writes at once.</summary>
    [Fact]
    public void Nodes_keep_what_a_sync_has_made_durable_and_can_lose_all_else() => Assert.All(
        DiskContract.All.Where(static one => one.Steps.First()[0] == "write"
            && one.Steps.All(static step => step is ["settle" or "wait", ..] or ["write" or "sync" or "begin" or "fail", "a", ..])),
        static one =>
        {
            var (allowed, found) = (one.States(DiskModel.Posix), States(one, DiskModel.Ext4, asNode: true));
            if (allowed.Length == 1 && !one.Script.Contains("fail", StringComparison.Ordinal)) Assert.Equal(allowed, found);
            else Assert.InRange(found.Intersect(allowed).Count(), Math.Min(2, allowed.Length), int.MaxValue);
        });

    [Theory]
    [InlineData(
        "write a 0 ooooooooo | write a 0 h; wait 1; write a 8 d", Survivors.Newest,
        "`a`: bytes 0 to 512, written at 0 s and not synced, were lost; later writes were kept")]
    [InlineData(
        "write a 0 o | wait 2; write a 1 nn", Survivors.Metadata,
        "`a`: bytes 512 to 1,536, written at 2 s and not synced, were lost and read as zeros")]
    [InlineData(
        "write a 0 o | write a 1 n", Survivors.Nothing,
        "`a`: bytes 512 to 1,024, written at 0 s and not synced, were lost; it has 512 bytes instead of 1,024")]
    [InlineData(
        "write t 0 o | rename t a", Survivors.Nothing, "the rename of `t` to `a` at 0 s was not synced, and was taken back")]
    [InlineData("write a 0 o | write a 0 n", Survivors.Everything, null)]
    public void A_power_loss_says_what_it_has_taken(string script, Survivors keeps, string? expected)
    {
        var sentences = new List<string>();

        Run(new DiskContract("", script, ""), DiskModel.Ext4, asNode: false, seed: 1).LosePower(keeps, sentences.Add);

        Assert.Equal(expected, sentences.SingleOrDefault());
    }

    [Fact]
    public void Readers_see_what_a_failed_sync_has_dropped_until_the_power_fails()
    {
        var failed = new DiskContract("", "write a 0 o | write a 0 n; fail a; sync a", "");

        Assert.All(Enumerable.Range(0, 20), seed => Assert.Equal("a=n", StateOf(Run(failed, DiskModel.Ext4, false, seed))));
    }

    [Fact, Slow]
    public void Memory_is_bounded_even_where_nothing_is_written_back_by_age()
    {
        var file = new SimulatedDisk(new DiskLatency(), new Prng(1), new Prng(2)) { Model = DiskModel.Posix }.Create("a");
        var bytes = new byte[1 << 20];

        for (var i = 0; i < 200; i++) file.WriteAt(0, bytes);

        Assert.InRange(file.Opened!.Writes.Sum(static write => (long)write.Before.Length), 1, PageCache.MaxBytes);
    }

    private static string[] States(DiskContract one, DiskModel model, bool asNode) =>
    [
        .. Enumerable.Range(0, 400).Select(seed =>
        {
            var disk = Run(one, model, asNode, seed);
            disk.LosePower();
            return StateOf(disk);
        }).Distinct().Order(StringComparer.Ordinal),
    ];

    private static string StateOf(SimulatedDisk disk)
    {
        static char LetterOf(byte[] sector) =>
            sector.Length < Sector || sector.AsSpan().ContainsAnyExcept(sector[0]) ? '?' : sector[0] == 0 ? '0' : (char)sector[0];
        var files = disk.View().Where(static file => file.Name != "t")
            .Select(static file => $"{file.Name}={string.Concat(file.Visible.ToArray().Chunk(Sector).Select(LetterOf))}");
        return string.Join(' ', files.DefaultIfEmpty("none"));
    }

    private static SimulatedDisk Run(DiskContract one, DiskModel model, bool asNode, int seed)
    {
        var now = 0L;
        var disk = new SimulatedDisk(new DiskLatency(), Prng.Stream(1, "disk", seed), Prng.Stream(1, "faults", seed))
        {
            Model = model,
            Clock = () => now,
        };
        DiskRequest BeginSync(string name)
        {
            var context = new NodeContext(NodeId.Node(1), new Prng(1));
            context.Sync(new StorageFile(name), 1);
            return disk.Begin(context.Effects[0], now);
        }

        static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
        foreach (var step in one.Steps)
        {
            switch (step)
            {
                case ["write", var name, var offset, var letters]:
                    byte[] bytes = [.. letters.SelectMany(static letter => Enumerable.Repeat((byte)letter, Sector))];
                    if (asNode) disk.Write(new StorageFile(name), Number(offset) * Sector, bytes);
                    else disk.Create(name).WriteAt(Number(offset) * Sector, bytes);
                    break;
                case ["settle"]:
                    foreach (var name in disk.Names.ToList()) disk.Finish(BeginSync(name));
                    disk.CommitJournal();
                    break;
                case ["sync", "."]:
                    disk.SyncFolderOf("a");
                    break;
                case ["sync" or "fail", var name]:
                    if (step[0] == "fail") disk.Impairments.Add(new DiskImpairment(new FaultEffect()) { Failure = Chance.Always });
                    disk.Finish(BeginSync(name));
                    disk.Impairments.Clear();
                    break;
                case ["datasync", var name]:
                    var request = BeginSync(name);
                    disk.Finish(request with { Opened = request.Opened! with { IsDataOnly = true } });
                    break;
                case ["close"]:
                    foreach (var name in disk.Names) disk.Find(name)!.Close();
                    break;
                case ["begin", var name]:
                    BeginSync(name);
                    break;
                case ["resize", var name, var length]:
                    disk.Find(name)!.Resize(Number(length) * Sector);
                    break;
                case ["rename", var from, var to]:
                    disk.Rename(from, to);
                    break;
                case ["link", var from, var to]:
                    disk.Link(from, to);
                    break;
                case ["remove", var name]:
                    disk.Delete(name);
                    break;
                default:
                    Assert.Equal("wait", step[0]);
                    now += Number(step[1]) * TimeSpan.TicksPerSecond;
                    break;
            }
        }

        return disk;
    }
}
