namespace Faultline.Workbench.Bundles;

/// <summary>What the receiver of a bundle gives it and allows it. Default: nothing.</summary>
public sealed record BundleTerms
{
    /// <summary>The content of each secret that the bundle lacks, by its name.</summary>
    public IReadOnlyDictionary<string, byte[]> Secrets { get; init; } = new Dictionary<string, byte[]>();

    /// <summary>Whether its images may come from the registries that it names.</summary>
    public bool MayPull { get; init; }

    /// <summary>Whether its programs may read the home directories.</summary>
    public bool SharesHome { get; init; }

    /// <summary>
    /// Is told what will run, and returns whether it may. Default: it may, unless there is a
    /// <see cref="BundleNotice.Risk"/>.
    /// </summary>
    public Func<BundleNotice, bool> Approves { get; init; } = static notice => notice.Risk is null;
}

/// <summary>What a bundle is about to run.</summary>
/// <param name="Commands">Each command line, after the names of its hosts and its image.</param>
/// <param name="Risk">Why the programs can harm this machine, such as <c>without namespaces</c>; null if not.</param>
public sealed record BundleNotice(IReadOnlyList<string> Commands, string? Risk);
