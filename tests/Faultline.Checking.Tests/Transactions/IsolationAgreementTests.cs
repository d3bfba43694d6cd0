using Faultline.Checking.Transactions;
using Faultline.Model.Operations;

namespace Faultline.Checking.Tests.Transactions;

[Slow]
public sealed class IsolationAgreementTests
{
    private const int Few = 400;

    [Fact]
    public void The_cycles_agree_with_trying_every_order() => Agree(Few);

    [Fact(Explicit = true)]
    public void The_cycles_agree_with_trying_every_order_of_very_many_histories() => Agree(Many.Histories);

    [Theory]
    [InlineData("Serial", IsolationLevel.StrictSerializable)]
    [InlineData("Snapshot", IsolationLevel.StrongSnapshotIsolation)]
    [InlineData("ReadCommitted", IsolationLevel.StrongReadCommitted)]
    [InlineData("ReadUncommitted", IsolationLevel.StrongReadUncommitted)]
    public void A_store_is_never_said_to_be_weaker_than_it_is(string store, IsolationLevel promised)
    {
        var weaker = 0;
        for (var seed = 0UL; seed < 300; seed++)
        {
            var history = new SimulatedStore(Enum.Parse<StoreKind>(store), seed, 60, 6, 4, 4).Run();

            var result = Transactions.Check(history);

            Assert.True(result.Allowed.Contains(promised), $"seed {seed}: {result.Result.Detail}");
            if (!result.Allowed.Contains(IsolationLevel.StrictSerializable)) weaker++;
        }

        if (store == "Serial") Assert.Equal(0, weaker);
        else Assert.InRange(weaker, 250, 300);
    }

    [Fact]
    public void A_store_that_reads_old_states_is_found_out()
    {
        for (var seed = 0UL; seed < 100; seed++)
        {
            var result = Transactions.Check(new SimulatedStore(StoreKind.Lossy, seed, 60, 6, 4, 4).Run());

            Assert.DoesNotContain(IsolationLevel.SnapshotIsolation, result.Allowed);
            Assert.NotEmpty(result.Result.Evidence);
        }
    }

    private static void Agree(int histories)
    {
        var unread = 0;
        var counts = new Dictionary<(LevelBase, SideOrder, bool), int>();
        for (var seed = 0; seed < histories; seed++)
        {
            var store = (StoreKind)(seed % 5);
            var history = new SimulatedStore(store, (ulong)seed, 5, 3, 2, 3).Run();
            var result = Transactions.Check(history);
            if (!BruteForceIsolation.KnowsOrders(history)) unread++;
            var serializable = BruteForceIsolation.StrongestOrder(history, BruteForceIsolation.IsSerializable);
            Agree(IsolationLevel.Serializable, serializable >= SideOrder.None);
            Agree(IsolationLevel.StrongSessionSerializable, serializable >= SideOrder.Process);
            Agree(IsolationLevel.StrictSerializable, serializable >= SideOrder.RealTime);

            var isolated = BruteForceIsolation.StrongestOrder(history, BruteForceIsolation.IsSnapshotIsolated);
            Agree(IsolationLevel.SnapshotIsolation, isolated >= SideOrder.None);
            Agree(IsolationLevel.StrongSessionSnapshotIsolation, isolated >= SideOrder.Process);
            Agree(IsolationLevel.StrongSnapshotIsolation, isolated >= SideOrder.RealTime);

            Assert.True(BruteForceIsolation.Proves(result.SerialOrder));
            Assert.Equal(
                result.Allowed.Contains(IsolationLevel.Serializable) ? history.Entries.Count(static e => e.Outcome == OperationOutcome.Ok) : 0,
                result.SerialOrder.Count);

            void Agree(IsolationLevel level, bool expected)
            {
                var name = (IsolationLevels.BaseOf(level), IsolationLevels.OrderOf(level), expected);
                counts[name] = counts.GetValueOrDefault(name) + 1;
                Assert.True(result.Allowed.Contains(level) == expected,
                    $"seed {seed}, {store}: {level} is {expected}, found {result.Result.Detail}\n{string.Join('\n', history.Entries)}");
            }
        }

        Assert.InRange(unread, histories / 4, histories);
        Assert.Equal(12, counts.Count);
        Assert.All(counts, count => Assert.InRange(count.Value, histories / 50, histories));
    }
}
