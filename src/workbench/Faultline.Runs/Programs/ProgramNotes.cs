using Faultline.Programs;

namespace Faultline.Workbench.Programs;

/// <summary>What the programs of a run have to say besides their messages.</summary>
/// <param name="Logs">What each host has written to its standard error, by its name.</param>
/// <param name="Warning">A sentence that says why the run may not repeat; null if it does.</param>
/// <param name="RanInRealTime">Whether they ran in real time.</param>
/// <param name="Differences">What they have used that the simulator lacks or only pretends.</param>
internal sealed record ProgramNotes(
    IReadOnlyDictionary<string, string> Logs, string? Warning, bool RanInRealTime,
    IReadOnlyList<ProgramDifference> Differences);
