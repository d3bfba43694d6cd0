using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Compose;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Tells the <see cref="Mask"/> of the values that programs find by themselves.</summary>
public static partial class ClusterSecrets
{
    /// <summary>A longer secret is no text that a program prints.</summary>
    private const int MaxBytes = 1 << 20;

    /// <summary>Adds the secrets among the shell's variables, and in the present directory's <c>.env</c>.</summary>
    public static void AddShell()
    {
        Mask.Values.AddSecretsIn(ProgramOptions.ShellVariables);
        AddEnvFile(".", ProgramOptions.ShellVariables);
    }

    /// <summary>Adds the values that a cluster takes from outside its files, as far as they can be read.</summary>
    internal static void AddCluster(string path, string? profiles, ProbeChoice? probes) => Try(() =>
    {
        var documents = ClusterReader.Open(path, "a cluster");
        ClusterReader.Read(documents, ProgramOptions.ShellVariables, place: null, profiles, probes);
    });

    /// <summary>Adds a compose secret that is a file, or the files of one that is a directory.</summary>
    internal static void AddFile(string name, string path) => Try(() =>
    {
        if (Directory.Exists(path))
        {
            foreach (var file in Directory.GetFiles(path).Order(StringComparer.Ordinal))
                AddFile($"{name}.{Path.GetFileName(file)}", file);
        }
        else if (IsShortFile(path))
        {
            Mask.Values.AddSecret(name, File.ReadAllText(path));
        }
    });

    /// <summary>Adds the variables that a cluster file names, and the secrets of a <c>.env</c> beside it.</summary>
    internal static void AddVariables(YamlMap file, IReadOnlyDictionary<string, string> shell)
    {
        foreach (var name in file.Node.AllNodes.OfType<YamlScalarNode>().SelectMany(static one => NamesIn($"{one}")))
            if (shell.TryGetValue(name, out var value))
                Mask.Values.AddSetting(name, value);

        // Its programs inherit the other variables too. Most of those describe the machine, so only tokens count.
        foreach (var (name, value) in shell.OrderBy(static variable => variable.Key, StringComparer.Ordinal))
            if (ProgramOptions.InheritedVariables.ContainsKey(name) && SecretRules.HasToken(value))
                Mask.Values.AddSetting(name, value);
        AddEnvFile(Path.GetDirectoryName(Path.GetFullPath(file.Path))!, shell);
    }

    /// <summary>Adds the secrets of a directory's <c>.env</c>, which many programs read.</summary>
    /// <returns>Its entries; none if it cannot be read.</returns>
    internal static List<EnvEntry> AddEnvFile(string folder, IReadOnlyDictionary<string, string> shell)
    {
        var entries = new List<EnvEntry>();
        Try(() =>
        {
            foreach (var path in ComposeLoader.UsualEnvFile(folder).Where(IsShortFile))
                entries = EnvFile.Read(path, InputFile.ReadText(path), shell, new Dictionary<string, string>());
        });
        return entries;
    }

    /// <summary>Gets the variables that a text names as <c>$NAME</c> or <c>${NAME}</c>.</summary>
    internal static IEnumerable<string> NamesIn(string text) =>
        Variable.Matches(text).Select(static one => one.Groups[1].Value);

    /// <summary>A named pipe has no length.</summary>
    private static bool IsShortFile(string path) =>
        (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path))
            is FileInfo { Length: > 0 and <= MaxBytes };

    private static void Try(Action read)
    {
        try
        {
            read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or BadInputException)
        {
            // Whoever needs the file reports that. Another program's .env can have a syntax of its own.
        }
    }

    [GeneratedRegex(@"\$\{?([A-Za-z_]\w*)")]
    private static partial Regex Variable { get; }
}
