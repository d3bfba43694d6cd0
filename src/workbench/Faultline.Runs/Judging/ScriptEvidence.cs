namespace Faultline.Workbench.Judging;

/// <summary>What a scripted experiment has recorded. Each kind of evidence has one file, with its check.</summary>
/// <remarks>A member that is <see cref="Lazy{T}"/> costs another run or look, so a check asks for it last.</remarks>
internal abstract record ScriptEvidence
{
    /// <summary>Gets the evidence of an experiment after which all was as usual.</summary>
    public static ScriptEvidence AsUsual { get; } = new Nothing(ScriptResult.Passed);

    /// <summary>Gets the evidence of an experiment whose fault has met nothing.</summary>
    public static ScriptEvidence NoEffect { get; } = new Nothing(ScriptResult.NoEffect);

    /// <summary>Gets what was left out when its data was compared.</summary>
    public IReadOnlyList<MaskedField> Masked { get; init; } = [];

    /// <summary>Gets the evidence of an experiment that could not see what it was to check.</summary>
    public static ScriptEvidence Missing(string reason) => new Nothing(new ScriptResult { Gap = reason });

    /// <summary>Decides what it shows. It starts nothing itself, so a table of cases can test it.</summary>
    public abstract ScriptResult Judge();

    /// <summary>Adds evidence that is recorded only if this has no finding.</summary>
    public ScriptEvidence Then(Func<ScriptEvidence> next) => new FollowedEvidence(this, new(next)) { Masked = Masked };

    private sealed record Nothing(ScriptResult Result) : ScriptEvidence
    {
        public override ScriptResult Judge() => Result;
    }
}
