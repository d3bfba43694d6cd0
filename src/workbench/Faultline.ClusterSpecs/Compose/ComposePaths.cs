using Faultline.Programs;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Compose;

/// <summary>Finds the files of a compose project.</summary>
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
    /// The <see cref="FileList"/> of those in <c>COMPOSE_FILE</c>, or else of the nearest compose file and its override
    /// file, here or above; null if there is none.
    /// </returns>
    /// <exception cref="BadInputException">The directory's <c>.env</c> is invalid.</exception>
    public static string? Find(string folder) => Find(folder, ProgramOptions.ShellVariables);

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
            var paths = named.Split(separator, StringSplitOptions.RemoveEmptyEntries);
            return FileList.Join(paths.Select(one => In(folder, one)));
        }

        for (var (place, full) = (folder, Path.GetFullPath(folder)); full is not null;)
        {
            if (MainIn(place) is { } main) return OverrideOf(main) is { } more ? FileList.Join([main, more]) : main;
            full = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(full));
            place = full is null || Path.IsPathRooted(folder) ? full ?? "" : Path.GetRelativePath(".", full);
        }

        return null;
    }

    /// <summary>Many directories have a <c>.env</c> for another program, in a syntax of its own.</summary>
    private static bool MayName(string path) =>
        InputFile.ReadText(path).Contains("COMPOSE_FILE", StringComparison.Ordinal);

    private static string In(string folder, string name) => folder == "." ? name : Path.Combine(folder, name);

    private static string? FirstIn(string folder, string[] names) =>
        names.Select(name => In(folder, name)).FirstOrDefault(File.Exists);
}
