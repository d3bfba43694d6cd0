using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Verdicts;
using Faultline.Model.Histories;
using Faultline.Model.Keys;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;

namespace Faultline.Checking.Tests.Linearizability.Models;

/// <summary>The guarantees of leases and watches, and histories that violate them.</summary>
public sealed class KeySpaceModelTests
{
    private static readonly KvItem Service = new("a", "1", 2, 2, 1);

    /// <summary>The events of the key: it is set, set again, and deleted.</summary>
    private static readonly KvChange[] Changes = [new(2, "a", "1", 2, 0), new(3, "a", "2", 2, 0), new(5, "a", null, 2, 0)];

    private readonly List<HistoryEntry> _entries = [];

    [Fact]
    public void A_key_goes_with_its_lease_and_not_before()
    {
        Register();
        Read(2.3, revision: 2, Service);
        Read(9, revision: 3);

        Assert.Equal(Verdict.Held, Check());
    }

    [Fact]
    public void A_key_that_is_gone_before_its_lease_ends_is_found()
    {
        Register();
        Read(1.5, revision: 3);

        Assert.Equal(Verdict.Broken, Check());
    }

    [Fact]
    public void A_key_that_outlives_its_lease_is_found()
    {
        Register();
        Do(5, new KvLeaseGet(1), new KvRefused(KvRefusal.NoSuchLease));
        Read(6, revision: 2, Service);

        Assert.Equal(Verdict.Broken, Check());
    }

    [Fact]
    public void A_lease_may_end_late() // As it does while a cluster has no leader.
    {
        Register();
        Read(60, revision: 2, Service);

        Assert.Equal(Verdict.Held, Check());
    }

    [Theory]
    [InlineData(3.5, Verdict.Broken)]
    [InlineData(4.5, Verdict.Held)]
    public void A_lease_that_was_kept_alive_lasts_for_its_whole_time_again(double gone, Verdict verdict)
    {
        Register();
        Do(2, new KvKeepAlive(1), new KvLease(1, 2, 1));
        Read(gone, revision: 3);

        Assert.Equal(verdict, Check());
    }

    [Fact]
    public void A_key_that_was_set_again_without_the_lease_stays()
    {
        Register();
        Do(1, new KvPut("a", "2"), KvResult.Done);
        Do(5, new KvLeaseGet(1), new KvRefused(KvRefusal.NoSuchLease));
        Read(6, revision: 3, new KvItem("a", "2", 2, 3, 0));

        Assert.Equal(Verdict.Held, Check());
    }

    [Theory]
    [InlineData(1.5, Verdict.Broken)]
    [InlineData(2.5, Verdict.Held)]
    public void Who_watches_a_key_is_told_that_its_lease_has_ended(double told, Verdict verdict)
    {
        Register();
        Do(1, new KvWatch("a", null, 3), new KvChanges(4, [new KvChange(3, "a", null, 2, 1)]), told);

        Assert.Equal(verdict, Check());
    }

    [Theory]
    [InlineData("all changes", 1, 6, new[] { 0, 1, 2 }, Verdict.Held)]
    [InlineData("those from a revision on", 3, 6, new[] { 1, 2 }, Verdict.Held)]
    [InlineData("those that a node has that is behind", 1, 4, new[] { 0, 1 }, Verdict.Held)]
    [InlineData("nothing yet", 6, 6, new int[0], Verdict.Held)]
    [InlineData("where the next change will be", 0, 6, new int[0], Verdict.Held)]
    [InlineData("one is missing", 1, 6, new[] { 0, 2 }, Verdict.Broken)]
    [InlineData("the last one is missing", 1, 6, new[] { 0, 1 }, Verdict.Broken)]
    [InlineData("one comes twice", 1, 6, new[] { 0, 1, 1, 2 }, Verdict.Broken)]
    [InlineData("they are out of order", 1, 6, new[] { 1, 0, 2 }, Verdict.Broken)]
    [InlineData("one came before what was asked for", 3, 6, new[] { 0, 1, 2 }, Verdict.Broken)]
    [InlineData("up to a revision that never was", 1, 9, new[] { 0, 1, 2 }, Verdict.Broken)]
    public void Who_watches_gets_each_change_of_the_range_once_and_in_order(string what, long from, long next, int[] seen, Verdict verdict)
    {
        Assert.NotEmpty(what);
        Do(0, new KvPut("a", "1"), KvResult.Done);
        Do(1, new KvPut("a", "2"), KvResult.Done);
        Do(2, new KvPut("b", "1"), KvResult.Done);
        Do(3, new KvDelete("a"), KvResult.Done);
        Do(4, new KvWatch("a", null, from), new KvChanges(next, [.. seen.Select(static i => Changes[i])]));

        Assert.Equal(verdict, Check());
    }

    [Theory]
    [InlineData(2, "1", Verdict.Held)]
    [InlineData(2, "2", Verdict.Broken)]
    [InlineData(3, "2", Verdict.Held)]
    [InlineData(3, "1", Verdict.Broken)]
    public void Who_reads_at_an_older_revision_gets_what_there_was_then(long revision, string value, Verdict verdict)
    {
        Do(0, new KvPut("a", "1"), KvResult.Done);
        Do(1, new KvPut("a", "2"), KvResult.Done);
        Do(2, new KvDelete("a"), KvResult.Done);
        Do(3, new KvRead("a", null, 1, revision), new KvPage(revision, [new KvItem("a", value, 2, revision, 0)], More: false));

        Assert.Equal(verdict, Check());
    }

    [Theory]
    [InlineData(3, 2, Verdict.Broken)]
    [InlineData(4, 2, Verdict.Held)]
    [InlineData(4, 3, Verdict.Broken)]
    public void Who_watches_from_a_later_revision_than_there_is_is_told_so(long from, long told, Verdict verdict)
    {
        Do(0, new KvPut("a", "1"), KvResult.Done);
        Do(1, new KvWatch("a", null, from), new KvRefused(KvRefusal.Ahead, told));

        Assert.Equal(verdict, Check());
    }

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public void Hundreds_of_services_that_keep_their_leases_alive_until_they_stop_are_decided(bool isOneForgotten)
    {
        var (space, random, last) = (new KeySpace(100_000), new Prng(5), 0L);
        var (due, next) = (new SortedDictionary<double, KvExpire>(), 1L);
        space.Execute(new KvBegin());
        for (var time = 0.0; time < 400; time++)
        {
            // A service starts each second, and renews its lease for some time.
            var lease = ((KvLease)Ask(time, new KvGrant(2))).Lease;
            due[time + 2] = new KvExpire(lease, 0);
            Ask(time + 0.2, new KvTxn([], [new KvAction(KvActionKind.Put, $"s{lease}", Value: "up", Lease: lease)], []));
            foreach (var old in due.Where(one => one.Key <= time).ToList())
            {
                space.Execute(old.Value);
                due.Remove(old.Key);
            }

            if (random.Below(3) > 0)
            {
                Ask(time + 0.4, new KvKeepAlive(lease));
                due.Remove(time + 2);
                due[time + 2.4] = new KvExpire(lease, 1);
            }

            var changes = (KvChanges)space.Execute(new KvWatch("s", "t", next));
            if (isOneForgotten && time == 200) changes = changes with { Items = [.. changes.Items.Skip(1)] };
            Do(time + 0.6, new KvWatch("s", "t", next), changes);
            (next, last) = (changes.Next, space.Revision);
        }

        Assert.InRange(last, 700, 900);
        Assert.Equal(isOneForgotten ? Verdict.Broken : Verdict.Held, Check());

        KeySpaceResult Ask(double time, MachineOperation operation)
        {
            var result = space.Execute(operation);
            Do(time, operation, result);
            return result;
        }
    }

    [Fact]
    public void A_watch_that_skips_an_event_is_blamed_and_not_a_write_that_ends_after_it()
    {
        KvTxn Put(string value) => new([], [new KvAction(KvActionKind.Put, "a", Value: value)], []);
        Do(0, Put("1"), new KvCommit(2, true, [KvOutcome.None]));
        Do(1, Put("2"), new KvCommit(3, true, [KvOutcome.None]));
        Do(2, Put("3"), new KvCommit(4, true, [KvOutcome.None]), until: 4);
        Do(3, new KvWatch("a", null, 2), new KvChanges(4, [Changes[1]]));

        var result = LinearizabilityChecker.Check(
            new History(_entries), new KeySpaceModel(isWatched: true), null, TestContext.Current.CancellationToken);

        Assert.StartsWith("changes of a since 2", result.Result.Detail, StringComparison.Ordinal);
        Assert.Same(_entries[3], result.Result.Witness);
    }

    /// <summary>Sets a key with a lease of two seconds.</summary>
    private void Register()
    {
        Do(0, new KvGrant(2), new KvLease(1, 2, 0));
        Do(0.5, new KvTxn([], [new KvAction(KvActionKind.Put, "a", Value: "1", Lease: 1)], []), new KvCommit(2, true, [KvOutcome.None]));
    }

    private void Read(double time, long revision, params KvItem[] items) =>
        Do(time, new KvRange("a", null, 1), new KvPage(revision, items, More: false));

    private void Do(double time, Operation operation, OperationResult result, double? until = null) => _entries.Add(HistoryBuilder.Entry(
        _entries.Count, operation, Tenths(time), until is { } end ? Tenths(end) : Tenths(time) + 1, OperationOutcome.Ok, result));

    private static long Tenths(double seconds) => (long)Math.Round(10 * seconds);

    private Verdict Check() => LinearizabilityChecker.Check(
        KeySpaceExpiries.Add(new History(_entries)), new KeySpaceModel(isWatched: true),
        cancellation: TestContext.Current.CancellationToken).Result.Verdict;
}
