using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>A request that has failed while a standby lagged. Unless it has waited, it has read old data.</summary>
/// <param name="Write">The write.</param>
/// <param name="Lag">The lag in words.</param>
/// <param name="Reply">What it has got.</param>
/// <param name="Usual">What it gets without a lag.</param>
internal sealed record LaggingRead(WriteFacts Write, string Lag, Reply Reply, Reply Usual) : ScriptEvidence
{
    public const string Advice = "read from the primary after a write, also in the job that the write starts";

    private static readonly TimeSpan Slack = TimeSpan.FromMilliseconds(500);

    /// <summary>Gets the line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    public override ScriptResult Judge()
    {
        var hasMissed = Page.StatusOf(Reply) == 404 || FailedOverlap.IsServerError(Reply);
        if (!hasMissed || Reply.Duration > Usual.Duration + Slack) return ScriptResult.Passed;
        var sentence =
            $"while {Lag}, `{Write.Operation}` gets {Page.OutcomeOf(Reply)} instead of {Page.OutcomeOf(Usual)}";
        return Write.AccuseService(DataBug.Error, sentence, Advice, Log);
    }
}
