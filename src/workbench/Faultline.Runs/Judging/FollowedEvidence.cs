namespace Faultline.Workbench.Judging;

/// <summary>Evidence with a further check, which runs only if the first has found nothing.</summary>
internal sealed record FollowedEvidence(ScriptEvidence First, Lazy<ScriptEvidence> Next) : ScriptEvidence
{
    public override ScriptResult Judge()
    {
        var first = First.Judge();
        if (first.Finding is not null || first.HasNoEffect) return first;
        var next = Next.Value.Judge();
        return next.Finding is null ? first with { Remarks = [.. first.Remarks, .. next.Remarks] } : next;
    }
}
