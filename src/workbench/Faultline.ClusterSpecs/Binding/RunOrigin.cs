using Faultline.Programs;

namespace Faultline.Workbench.Binding;

/// <summary>What the programs of a bundle get instead of this machine's folder and shell.</summary>
/// <param name="Place">The files.</param>
/// <param name="Variables">The variables.</param>
internal sealed record RunOrigin(RecordedPlace Place, IReadOnlyDictionary<string, string> Variables);
