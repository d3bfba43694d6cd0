using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses what the files and directories of a project are.</summary>
internal static partial class FileNames
{
    /// <summary>Gets whether a directory has libraries, output or test data, as <c>node_modules</c> has.</summary>
    public static bool IsForeign(string directory) => Foreign.IsMatch(directory);

    /// <summary>Gets whether a file is a program's source, as <c>app.py</c> is.</summary>
    public static bool IsSource(string path) => Source.IsMatch(path);

    /// <summary>Gets whether a large file is worth reading as a document, as <c>docs/openapi.json</c> is.</summary>
    public static bool MayBeDocument(string path) => Document.IsMatch(path);

    [GeneratedRegex(
        "^(node_modules|vendor|third.?party|v?env|(site|dist)-packages|obj|target|testdata|fixtures|__.*__)$")]
    private static partial Regex Foreign { get; }

    [GeneratedRegex(@"\.(py|m?js|tsx?|rb|php|go|cs|java|kt|exs?|rs)$")]
    private static partial Regex Source { get; }

    [GeneratedRegex("(?i)api|swagger|spec|schema")]
    private static partial Regex Document { get; }
}
