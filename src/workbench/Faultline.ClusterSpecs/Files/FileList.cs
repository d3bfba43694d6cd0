namespace Faultline.Workbench.Files;

/// <summary>One name for several files, of which the later ones override the earlier: <c>a.yaml:b.yaml</c>.</summary>
/// <remarks>Runs record that name, so they are repeated with the same files, whichever others exist by then.</remarks>
public static class FileList
{
    /// <summary>Gets the name of some files.</summary>
    /// <param name="paths">The files.</param>
    /// <returns>The name.</returns>
    public static string Join(IEnumerable<string> paths) => string.Join(Path.PathSeparator, paths);

    /// <summary>Gets the files that a name stands for.</summary>
    /// <param name="name">The name, which may be the path of one file.</param>
    /// <returns>At least one path.</returns>
    public static IReadOnlyList<string> Split(string name)
    {
        ArgumentNullException.ThrowIfNull(name);

        // A colon separates only after a file: a directory can have one in its name.
        var paths = new List<string>();
        foreach (var part in name.Split(Path.PathSeparator))
        {
            if (paths is [.., var last] && !IsYaml(last)) paths[^1] += Path.PathSeparator + part;
            else paths.Add(part);
        }

        return paths;
    }

    /// <summary>Gets the name of the same files in another place.</summary>
    internal static string Map(string name, Func<string, string> move) => Join(Split(name).Select(move));

    private static bool IsYaml(string path) => Path.GetExtension(path).ToUpperInvariant() is ".YAML" or ".YML";
}
