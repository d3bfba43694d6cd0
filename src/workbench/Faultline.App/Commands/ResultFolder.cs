using Faultline.App.Screens;
using Faultline.Workbench.Files;

namespace Faultline.App.Commands;

/// <summary>Chooses the folder for a command's result: the one that the user names, or one in <c>faultline-out</c>, without losing earlier
/// results.</summary>
internal static class ResultFolder
{
    /// <summary>Finds the folder. An earlier result in <c>faultline-out</c> is moved aside, and the user is told where it is.</summary>
    /// <param name="named">The folder that the user named, whose files are overwritten; null for the default.</param>
    /// <param name="usual">The usual folder's name in <c>faultline-out</c>.</param>
    /// <param name="traceHash">The run's trace hash, if it has one: a repeated run replaces its earlier result.</param>
    public static RunFolder Of(string? named, string usual, string? traceHash = null)
    {
        if (named is not null) return new RunFolder(named);
        var folder = new RunFolder(PathOf(null, usual));
        if (folder.MakeRoom(traceHash) is { } aside) Words.Note($"the result before this one is now in {aside}");
        return folder;
    }

    /// <summary>Gets the path that <see cref="Of"/> chooses, without moving anything.</summary>
    public static string PathOf(string? named, string usual) => named ?? Path.Combine("faultline-out", usual);
}
