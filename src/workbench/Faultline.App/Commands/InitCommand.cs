using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Maelstrom.Labs;
using Faultline.Programs;
using Faultline.Workbench;
using Faultline.Workbench.Compose;
using Faultline.Workbench.Labs;

namespace Faultline.App.Commands;

/// <summary><c>faultline init</c>: writes the sample of a service with its client, or the start of a lab.</summary>
internal static class InitCommand
{
    public const string Help = "Add a test to a compose file, or create a sample or a lab.";

    private const string SystemFile = "store.yaml";

    /// <summary>The first is the one that the sample's file names.</summary>
    private static readonly Client[] Clients =
    [
        new("python", "client.py", "python3 client.py", Build: null),
        new("go", "client.go", "./client", "go build client.go"),
        new("javascript", "client.js", "node client.js", Build: null),
        new("java", "Client.java", "java Client", "javac Client.java"),
    ];

    public static Command Create()
    {
        var folder = new Argument<string>("folder") { Description = "Where to write them", DefaultValueFactory = static _ => "." };
        var lab = CommandOption.Create<string?>(
            "--lab", "NAME", $"Start a lab of the course: {string.Join(", ", Lab.Names)}");
        var names = string.Join(", ", Clients.Select(static client => client.Language));
        var language = CommandOption.Create(
            "--language", "NAME",
            "Language: python, go, javascript, java for the sample, csharp for labs (default: python)", "python");
        var command = new Command("init", Help) { folder, language, lab };
        command.SetAction(parsed =>
        {
            var (place, wanted) = (parsed.GetValue(folder)!, parsed.GetValue(language));
            if (place.Length == 0)
                throw new BadInputException("the directory has no name: write one, or . for this one");
            if (parsed.GetValue(lab) is { } name) return WriteLab(place, name, wanted);
            if (parsed.GetResult(language) is null or { Implicit: true } && ComposeStart.Find(place) is { } compose)
                return Complete(compose);
            return Write(
                place, Array.Find(Clients, client => client.Language.Equals(wanted, StringComparison.OrdinalIgnoreCase))
                ?? throw new BadInputException($"--language cannot be \"{wanted}\": there are {names}"));
        });
        return command;
    }

    private static int Complete(string compose)
    {
        foreach (var sentence in ComposeStart.Complete(compose)) Terminal.Line(sentence);
        var folder = Path.GetDirectoryName(compose) is [_, ..] other ? $"{other.TrimEnd('/')}/ " : "";
        Terminal.Line(Words.Text($"see how it recovers from faults with `{$"faultline test {folder}".TrimEnd()}`"));
        Terminal.Line(Words.Text($"with clients, also try random faults with `faultline run {folder}--seeds 1..20`"));
        return ExitCode.Held;
    }

    private static int WriteLab(string folder, string name, string? wanted)
    {
        var lab = Lab.Find(name)
            ?? throw new BadInputException($"--lab cannot be \"{name}\": there are {string.Join(", ", Lab.Names)}");
        var languages = LabStarter.Languages;
        var language = languages.FirstOrDefault(one => one.Name.Equals(wanted, StringComparison.OrdinalIgnoreCase))
            ?? throw new BadInputException($"--language cannot be \"{wanted}\" for a lab: there are "
                + string.Join(", ", languages.Select(static one => one.Name)));
        WriteNew(folder, LabStarter.Files(lab, language));
        var grade = CommandWords.Join(folder == "." ? ["grade"] : ["grade", folder]);
        Terminal.Line($"read the task in {LabStarter.TaskFile}, and write your node in {language.Main}");
        Terminal.Line(Words.Text($"see how the starter fails with `faultline {grade}`"));
        return ExitCode.Held;
    }

    private static int Write(string folder, Client client)
    {
        string[] files = [SystemFile, "store.py", client.File, "faultline.schema.json"];
        var paths = WriteNew(folder, Array.ConvertAll(files, name => (name, ReadSample(name, client))));
        if (client.Build is { } build) Terminal.Line($"first build the client in that directory, with `{build}`");
        Terminal.Line(Words.Text($"the service has a bug; find it with `faultline run {paths[0]} --seeds 1..20`"));
        Terminal.Line($"then name your own programs in {paths[0]}");
        return ExitCode.Held;
    }

    private static string ReadSample(string name, Client client)
    {
        using var content = new StreamReader(typeof(InitCommand).Assembly.GetManifestResourceStream($"init/{name}")!);
        var text = content.ReadToEnd();
        return name == SystemFile ? text.Replace(Clients[0].Start, client.Start, StringComparison.Ordinal) : text;
    }

    /// <summary>Writes files, or none if one of them exists, and returns their paths.</summary>
    private static string[] WriteNew(string folder, IReadOnlyList<(string Name, string Text)> files)
    {
        string[] paths = [.. files.Select(file => folder == "." ? file.Name : Path.Combine(folder, file.Name))];
        if (Array.Find(paths, Path.Exists) is { } taken)
            throw new BadInputException($"{taken} exists already: name another directory");
        try
        {
            Directory.CreateDirectory(folder);
            foreach (var ((_, text), path) in files.Zip(paths))
            {
                using var file = new StreamWriter(new FileStream(path, FileMode.CreateNew));
                file.Write(text);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"{folder} cannot be written ({error.Message.TrimEnd('.')}): name another directory", error);
        }

        Terminal.Line($"wrote {string.Join(", ", paths)}");
        return paths;
    }

    private sealed record Client(string Language, string File, string Start, string? Build);
}
