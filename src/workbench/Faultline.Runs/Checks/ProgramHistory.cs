using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Checks;

/// <summary>How the history of a run of programs is checked: by the run, and later by <c>faultline check</c>.</summary>
internal static class ProgramHistory
{
    /// <summary>Finds the run of programs that has written a history; null if its file is not beside it.</summary>
    /// <param name="path">The history, or the folder of the run.</param>
    public static RunFile? RunOf(string path)
    {
        var folder = Directory.Exists(path) ? path
            : Path.GetFileName(path) == RunFolder.HistoryName ? Path.GetDirectoryName(path)
            : null;
        if (folder is null || !File.Exists(Path.Combine(folder, RunFolder.RunName))) return null;
        try
        {
            return RunFile.Read(Path.Combine(folder, RunFolder.RunName)) is { HasPrograms: true } run ? run : null;
        }
        catch (BadInputException)
        {
            // The history can be checked without it.
            return null;
        }
    }

    /// <summary>Gets the requests that repeat the checks of a run, as far as the user has not chosen others.</summary>
    public static CheckRequest[] RequestsFor(CheckRequest request, RunFile run)
    {
        request = request with { Model = request.Model ?? run.Model, Initial = request.Initial ?? run.Initial };
        var known = GuaranteeRegistry.OfHistories.Select(static one => one.Name);
        var names = run.Result.Promises.Select(static one => one.Name).Intersect(known).ToList();
        return request.Consistency is null && names.Count > 0
            ? [.. names.Select(name => request with { Consistency = name })]
            : [request];
    }

    /// <summary>
    /// Gets whether registers may have had any value at first: no client has read that there is none.
    /// </summary>
    public static bool IsStartUnknown(History history) => !history.Entries.Any(static entry =>
        entry is { Operation: KvGet or RegisterRead, Outcome: OperationOutcome.Ok }
            and { Result: KvResult { Value: null } or RegisterResult { Value: null } });

    /// <summary>Gets the end of a sentence that names a run's verdict, if its history has another.</summary>
    public static string Remark(RunFile run, Verdict ofHistory) =>
        run.Result.Promises.FirstOrDefault(one => one.Verdict == run.Result.Verdict) is { } reason
        && run.Result.Verdict != RunSummary.NameOf(ofHistory)
            ? $"; the run itself was {run.Result.Verdict} ({reason.Name})"
            : "";
}
