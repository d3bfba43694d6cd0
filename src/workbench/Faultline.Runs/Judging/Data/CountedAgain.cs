namespace Faultline.Workbench.Judging.Data;

/// <summary>A wrong counter that a daily job may repair. Until then it is wrong, so it stays a finding.</summary>
/// <param name="First">The evidence.</param>
/// <param name="IsRepaired">Whether its wrong values are right a day later.</param>
internal sealed record CountedAgain(ScriptEvidence First, Lazy<bool> IsRepaired) : ScriptEvidence
{
    public override ScriptResult Judge()
    {
        var result = First.Judge();
        if (result.Finding is not { Story: { Harm: Harm.Counter } story } finding || !IsRepaired.Value) return result;
        return result with
        {
            Finding = finding with
            {
                Description = $"{finding.Description}. A day later, it is right again",
                Story = story with { Harm = Harm.CounterForADay },
            },
        };
    }
}
