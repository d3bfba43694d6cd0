using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>The files of this machine that a system of programs needs.</summary>
internal static class ProgramFiles
{
    private const string Option = ProgramSystem.ProgramOption;

    /// <summary>Identifies a system's file and those that its commands name. If they change, so does a run.</summary>
    public static ulong DigestOf(ProgramSystem system) => system.Nodes.Concat(system.Clients)
        .SelectMany(static one => one.Arguments.Prepend(one.Name).Select(word => Path.Combine(one.Folder, word)))
        .Prepend(Path.GetFullPath(system.Path)).Distinct().Where(File.Exists)
        .Select(FileHash.Of)
        .Aggregate(StableHash.Start, static (hash, file) => StableHash.Mix(hash, file));

    /// <summary>Gets the programs of all hosts, and the one that an option names, which a script may start.</summary>
    public static IEnumerable<ProgramOptions> Started(ProgramSystem system, RunSettings settings) =>
        system.Nodes.Concat(system.Clients).Concat(system.Declared.Where(static one => one.Option.Name == Option)
            .Select(one => system.Nodes[0] with { Name = one.WrittenIn(settings) }));

    /// <summary>Says which program is missing, and how to install it; null if all are there.</summary>
    public static string? Missing(ProgramSystem system, RunSettings settings)
    {
        if (system.Install is not { } install) return null;
        if (Missing(Started(system, settings).Except(system.Clients)) is not { } missing)
            return Missing(system.Clients) is { } why ? $"the clients of {system.Name} cannot start: {why}" : null;
        return settings.Options.ContainsKey(Option)
            ? $"--{Option}: {missing}"
            : $"{system.Name} is not installed: run `{install}`, or give the path of your own build with --{Option}";
    }

    private static string? Missing(IEnumerable<ProgramOptions> programs)
    {
        try
        {
            foreach (var program in programs) program.FindFile();
            return null;
        }
        catch (ProgramException error)
        {
            return error.Message;
        }
    }
}
