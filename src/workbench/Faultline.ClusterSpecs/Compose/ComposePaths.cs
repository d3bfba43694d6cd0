using Faultline.Programs;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Compose;

/// <summary>Finds and names the files of a compose project.</summary>
/// <remarks>
/// Several files have one name, written as in <c>COMPOSE_FILE</c>: <c>compose.yaml:compose.test.yaml</c>. Runs record
/// that name, so they are repeated with the same files, whichever others exist by then.
/// </remarks>
public static class ComposePaths
{
    private static readonly string[] Usual =
        ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

    private static readonly string[] Overrides =
    [
        "compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml",
    ];

    /// <summary>Finds the files that <c>docker compose</c> reads in a directory if none is named.</summary>
    /// <param name="folder">The directory.</param>
    /// <returns>
    /// The name of those in <c>COMPOSE_FILE</c>, or else of the nearest compose file and its override file, here or
    /// above; null if there is none.
    /// </returns>
    /// <exception cref="BadInputException">The directory's <c>.env</c> is invalid.</exception>
    public static string? Find(string folder) => Find(folder, ProgramOptions.ShellVariables);

    /// <summary>Gets the name of some files, of which the later ones override the earlier.</summary>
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

    /// <summary>Gets the compose file of exactly this directory; null for none.</summary>
    internal static string? MainIn(string folder) => FirstIn(folder, Usual);

    /// <summary>Gets the file that Compose adds to one that it has found by itself; null for none.</summary>
    internal static string? OverrideOf(string path) =>
        Usual.Contains(Path.GetFileName(path)) ? FirstIn(Path.GetDirectoryName(path)!, Overrides) : null;

    internal static string? Find(string folder, IReadOnlyDictionary<string, string> shell)
    {
        var variables = new Dictionary<string, string>();
        if (FirstIn(folder, [".env"]) is { } path && MayName(path))
            EnvFile.Read(path, InputFile.ReadText(path), shell, variables);
        string? ValueOf(string name) => shell.GetValueOrDefault(name) ?? variables.GetValueOrDefault(name);
        if (ValueOf("COMPOSE_FILE") is [_, ..] named)
        {
            var separator = ValueOf("COMPOSE_PATH_SEPARATOR") is [_, ..] own ? own : $"{Path.PathSeparator}";
            return Join(named.Split(separator, StringSplitOptions.RemoveEmptyEntries).Select(one => In(folder, one)));
        }

        for (var (place, full) = (folder, Path.GetFullPath(folder)); full is not null;)
        {
            if (MainIn(place) is { } main) return OverrideOf(main) is { } more ? Join([main, more]) : main;
            full = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(full));
            place = full is null || Path.IsPathRooted(folder) ? full ?? "" : Path.GetRelativePath(".", full);
        }

        return null;
    }

    /// <summary>Many directories have a <c>.env</c> for another program, in a syntax of its own.</summary>
    private static bool MayName(string path) =>
        InputFile.ReadText(path).Contains("COMPOSE_FILE", StringComparison.Ordinal);

    private static bool IsYaml(string path) => Path.GetExtension(path).ToUpperInvariant() is ".YAML" or ".YML";

    private static string In(string folder, string name) => folder == "." ? name : Path.Combine(folder, name);

    private static string? FirstIn(string folder, string[] names) =>
        names.Select(name => In(folder, name)).FirstOrDefault(File.Exists);
}
