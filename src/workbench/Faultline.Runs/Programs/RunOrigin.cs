using Faultline.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>What the programs of a bundle get instead of this machine's folder, user and shell.</summary>
/// <param name="Place">The files and the user.</param>
/// <param name="Variables">The variables.</param>
internal sealed record RunOrigin(RecordedPlace Place, IReadOnlyDictionary<string, string> Variables)
{
    /// <summary>Gets settings whose options name the bundle's copies of files.</summary>
    public RunSettings WithCopies(RunSettings settings) => settings.Options.Aggregate(settings, (changed, option) =>
        changed.WithOption(option.Key, string.Join(',', option.Value.Split(',').Select(Place.Find))));
}
