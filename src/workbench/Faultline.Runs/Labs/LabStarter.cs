using Faultline.Maelstrom.Labs;

namespace Faultline.Workbench.Labs;

/// <summary>The files with which a student begins a lab. They are embedded from the directory <c>labs</c>.</summary>
internal static class LabStarter
{
    public const string TaskFile = "README.md";

    private const string GuideFile = "nodes.md";

    public static IReadOnlyList<LabLanguage> Languages { get; } =
    [
        new("python", "main.py", ["node.py"], "python3 -m py_compile main.py node.py", "python3 -B main.py"),
        new("javascript", "main.js", ["node.js", "package.json"], "node --check main.js", "node main.js"),
        new("go", "main.go", ["node.go", "go.mod"], "go build -buildvcs=false -o bin/node .", "bin/node"),
        new("csharp", "Program.cs", ["Node.cs", "Lab.csproj"],
            "dotnet build --output bin --verbosity quiet --disable-build-servers", "dotnet bin/Lab.dll"),
    ];

    public static IReadOnlyList<(string Name, string Text)> Files(Lab lab, LabLanguage language) =>
    [
        (TaskFile, Read($"{lab.Name}/{TaskFile}").Replace($"../{GuideFile}", GuideFile, StringComparison.Ordinal)),
        (GuideFile, Read(GuideFile)),
        (Solution.FileName, $"lab: {lab.Name}\nbuild: {language.Build}\nrun: {language.Run}\n"),
        (language.Main, Read($"{lab.Name}/{language.Main}").Replace("../node", "./node", StringComparison.Ordinal)),
        .. language.Library.Select(static name => (name, Read(name))),
    ];

    private static string Read(string path)
    {
        // Names have the separator of the build's platform. The suffix hides project files from our own tools.
        var assembly = typeof(LabStarter).Assembly;
        var resource = assembly.GetManifestResourceNames().Single(name =>
            name.Replace('\\', '/').Replace(".template", "", StringComparison.Ordinal) == $"labs/{path}");
        using var reader = new StreamReader(assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd();
    }
}

/// <summary>A language that has starters.</summary>
/// <param name="Name">Its name for <c>--language</c>.</param>
/// <param name="Main">The file that the student edits.</param>
/// <param name="Library">The files that are the same in all labs.</param>
/// <param name="Build">The command that compiles the solution.</param>
/// <param name="Run">The command that starts a node.</param>
internal sealed record LabLanguage(string Name, string Main, IReadOnlyList<string> Library, string Build, string Run);
