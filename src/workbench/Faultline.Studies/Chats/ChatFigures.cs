using Faultline.Checking.Verdicts;
using Faultline.Measurement;
using Faultline.Model.Operations;
using Faultline.Workbench.Checks;

namespace Faultline.Workbench.Chats;

/// <summary>The results of a chat's users, computed from a history.</summary>
public sealed record ChatFigures
{
    /// <summary>The minimum length of a pause. Shorter gaps occur between any two messages.</summary>
    public static readonly TimeSpan MinPause = TimeSpan.FromSeconds(1);

    /// <summary>The number of posted messages.</summary>
    public required int Sent { get; init; }

    /// <summary>The number of acknowledged messages.</summary>
    public required int Acknowledged { get; init; }

    /// <summary>The number of refused messages, for example because of rate limits.</summary>
    public required int Refused { get; init; }

    /// <summary>The number of messages without a response.</summary>
    public int Unknown => Sent - Acknowledged - Refused;

    /// <summary>The number of acknowledged messages that a later reader of the same part of the room did not find.</summary>
    public required int Lost { get; init; }

    /// <summary>The number of messages that appeared under more than one number.</summary>
    public required int Doubled { get; init; }

    /// <summary>
    /// The number of messages out of order: their number was seen with another message, or contradicts the order of acknowledgements or
    /// of a page.
    /// </summary>
    public required int OutOfOrder { get; init; }

    /// <summary>The results of the checks: no loss, no duplicates, same order.</summary>
    public required IReadOnlyList<(string Promise, CheckResult Result)> Checks { get; init; }

    /// <summary>The longest period without an acknowledged message.</summary>
    public required TimeSpan LongestPause { get; init; }

    /// <summary>
    /// The total length of all periods without an acknowledged message that are longer than <see cref="MinPause"/>.
    /// </summary>
    public required TimeSpan Unavailable { get; init; }

    /// <summary>The latency from the intended time of a post to its acknowledgement.</summary>
    public required AnsweredLatency Latency { get; init; }

    /// <summary>The outcomes of the posts over time.</summary>
    public required ServiceLevelSeries Series { get; init; }

    /// <summary>Whether all checks held.</summary>
    public bool IsKept => Checks.All(static check => check.Result.Verdict == Verdict.Held);

    /// <summary>Computes the results.</summary>
    /// <param name="history">The history. The texts of its messages must be unique.</param>
    /// <param name="duration">The time during which users were active.</param>
    /// <returns>The results.</returns>
    public static ChatFigures Create(History history, TimeSpan duration)
    {
        ArgumentNullException.ThrowIfNull(history);
        HistoryEntry[] posts = [.. history.Entries.Where(static entry => entry.Operation is ChatPost)];
        Acknowledgement[] acknowledged =
        [
            .. from entry in posts
               where entry is { Outcome: OperationOutcome.Ok, Result: ChatPosted }
               select new Acknowledgement(entry, (ChatPost)entry.Operation, ((ChatPosted)entry.Result!).Number),
        ];
        var pages = history.Entries.Where(static entry => entry is { Operation: ChatHistory, Result: ChatPage }).ToArray();
        var (longest, total) = Pauses(acknowledged.Select(static one => one.Entry.Completed.Time), duration);
        return new ChatFigures
        {
            Sent = posts.Length,
            Acknowledged = acknowledged.Length,
            Refused = posts.Count(static entry => entry is { Outcome: OperationOutcome.Ok, Result: ChatRefused }
                or { Outcome: OperationOutcome.Fail }),
            Lost = ChatCounts.Lost(acknowledged, pages),
            Doubled = ChatCounts.Doubled(pages),
            OutOfOrder = ChatCounts.OutOfOrder(acknowledged, pages),
            Checks = ChatChecks.Of(history),
            LongestPause = longest,
            Unavailable = total,
            Latency = AnsweredLatency.From(acknowledged.Select(static one => one.Entry.Completed.Time - one.Entry.Scheduled)),
            Series = ServiceLevelMeter.MeasureOverTime(new History(posts), duration),
        };
    }

    /// <summary>The longest time without an event, and all those together that are pauses; the run's ends count as events.</summary>
    private static (TimeSpan Longest, TimeSpan Total) Pauses(IEnumerable<TimeSpan> events, TimeSpan end)
    {
        var (longest, total, last) = (TimeSpan.Zero, TimeSpan.Zero, TimeSpan.Zero);
        foreach (var time in events.Append(end).Order())
        {
            var pause = time - last;
            if (pause > longest) longest = pause;
            if (pause > MinPause) total += pause;
            last = time;
        }

        return (longest, total);
    }
}

/// <summary>A message that was acknowledged.</summary>
/// <param name="Entry">The operation.</param>
/// <param name="Post">The posted message.</param>
/// <param name="Number">The number that it got.</param>
internal sealed record Acknowledgement(HistoryEntry Entry, ChatPost Post, long Number);
