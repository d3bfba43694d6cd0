using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>An event that has come twice. The second delivery must not repeat the work of the first.</summary>
/// <param name="Write">The write that receives it.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Verdict">How the data differs from that after one delivery.</param>
/// <param name="OfFirst">What one delivery changes.</param>
internal sealed record RedeliveredEvent(WriteFacts Write, string Events, DataVerdict Verdict, DataVerdict OfFirst)
    : ScriptEvidence
{
    private const string Advice = "senders of webhooks repeat events: store the id of each under a unique "
        + "constraint, in the same transaction as its effect, and skip an event that is known";

    public override ScriptResult Judge()
    {
        if (WriteFacts.Excuse(Verdict, Events) is { } excused) return excused;
        var repeated = Verdict with { Visible = RepeatedWork.In(Verdict).FindAll(IsRepeatedWork) };
        if (repeated.LooksRight)
            return WriteFacts.Note(Verdict, Events, "the second has only left a record or a message");

        var sentence = $"{Events}, and then {WriteFacts.Clearest(repeated)}";
        return Write.Accuse(repeated, DataBug.Repeated, sentence, Advice, isAcknowledged: true);
    }

    private bool IsRepeatedWork(DataChange change)
    {
        if (change.View is { Kind: ViewKind.NewObjects } or { IsMail: true }) return false;
        if (change.View.Kind == ViewKind.Outside && OutsideNames.MessageIn(change.Path) is not null) return false;
        return !WebhookNames.ShowsDeliveries(change.Subject)
            && OfFirst.Visible.Any(first => first.Subject == change.Subject);
    }
}
