using Faultline.Model.Histories;
using Faultline.Model.Operations;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Tests.Files;

public sealed class HistoryDraftTests
{
    /// <summary>Client 0 waits across several parts, client 1 to the end, and some operations are never sent.</summary>
    [Theory]
    [InlineData(10)]
    [InlineData(12_000)]
    public void A_history_that_was_followed_has_the_same_bytes(int operations)
    {
        var (clients, read) = (new ClientHistory(clients: 3), new RegisterRead());
        using var draft = new HistoryDraft();
        var slow = clients.Invoke(0, read, TimeSpan.Zero, TimeSpan.Zero);
        clients.Invoke(1, read, TimeSpan.Zero, TimeSpan.Zero);
        for (var number = 1; number <= operations; number++)
        {
            var now = TimeSpan.FromMilliseconds(number);
            var entry = clients.Invoke(2, read, now, now);
            if (number % 3 == 0) clients.GiveUp(2, read, now, "never sent", now);
            draft.Follow(clients.History);
            clients.Complete(2, entry, OperationOutcome.Ok, new RegisterResult(true, $"{number}"), null, now);
            if (number == operations * 3 / 4) clients.Complete(0, slow, OperationOutcome.Info, null, "timed out", now);
        }

        using MemoryStream followed = new(), whole = new();
        draft.WriteTo(clients.History, followed);
        HistoryJson.Write(clients.History, whole);

        Assert.True(whole.ToArray().AsSpan().SequenceEqual(followed.ToArray()));
    }
}
