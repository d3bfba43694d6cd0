namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>How far a browser has got at a site.</summary>
/// <param name="Service">The service.</param>
/// <param name="Actions">What it has done, in order.</param>
/// <param name="Pages">The routes of the pages that it has reached.</param>
internal sealed record WalkedSite(string Service, IReadOnlyList<string> Actions, IReadOnlyList<string> Pages)
{
    /// <summary>Gets the number of operations that write, and that have worked in the browser.</summary>
    public int Recorded { get; init; }

    /// <summary>Gets how many of them have worked again without it.</summary>
    public int Replayed { get; init; }

    /// <summary>Gets a JPEG in Base64 of the page at which it got stuck; null for none.</summary>
    public string? Picture { get; init; }

    /// <summary>Gets its result in one sentence, without a full stop.</summary>
    public string Summary =>
        $"a browser has taken {Figures.Count(Actions.Count, "step")} on {Figures.Count(Pages.Count, "page")} "
        + $"of {Service}, and {Result}";

    private string Result => Recorded == 0
        ? "no write has worked"
        : $"{Replayed} of its {Figures.Count(Recorded, "write")} worked again without it";
}
