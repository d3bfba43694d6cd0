using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>A new object of a list that was read by its id.</summary>
/// <param name="Column">Where the list shows the id.</param>
/// <param name="Read">The read, such as <c>GET /files/{id}/content</c>.</param>
/// <param name="Reply">What it has got.</param>
internal sealed record OpenedObject(Column Column, string Read, Reply Reply)
{
    /// <summary>Gets one that is missing or fails, although those of a reference open; null for none.</summary>
    public static OpenedObject? FindBroken(List<OpenedObject> opened, Lazy<List<OpenedObject>> usual) =>
        opened.Find(one => one.IsMissing && one.OpensIn(usual.Value));

    private bool IsMissing => Reply.Status == 404 || FailedOverlap.IsServerError(Reply);

    private bool OpensIn(List<OpenedObject> usual)
    {
        var alike = usual.FindAll(other => (other.Column, other.Read) == (Column, Read));
        return alike.Count > 0 && alike.TrueForAll(static other => other.Reply.IsSuccess);
    }
}

/// <summary>The new objects that lists show after an experiment. Each must open as those of a reference do.</summary>
/// <param name="Write">The write.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Opened">The objects, after the full wait if one is broken.</param>
/// <param name="Usual">Those of two requests without a fault.</param>
internal sealed record BrokenObjects(
    WriteFacts Write, string Events, List<OpenedObject> Opened, Lazy<List<OpenedObject>> Usual) : ScriptEvidence
{
    /// <summary>Gets the line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    public override ScriptResult Judge()
    {
        if (OpenedObject.FindBroken(Opened, Usual) is not { } broken) return ScriptResult.Passed;
        var sentence = $"{Events}. Six minutes later, `{broken.Column.View.Name}` shows an object for which "
            + $"`{broken.Read}` gets {broken.Reply.Outcome}";
        var advice = Write.Stores > 1 || Write.UsesFiles
            ? "store the content first, and only then the record that refers to it"
            : "make all writes of the request in one transaction";
        return Write.AccuseService(DataBug.Unreadable, sentence, advice, Log);
    }
}
