using Faultline.Programs;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>The files of this machine that a system of programs needs.</summary>
internal static class ProgramFiles
{
    private const string Option = ClusterSpec.ProgramOption;
    private const int MaxMounted = 100;

    /// <summary>Identifies a system's images and the files that it names. If they change, so does a run.</summary>
    public static ulong DigestOf(BoundCluster cluster)
    {
        var hosts = cluster.Programs.Nodes.Concat(OfClients(cluster)).ToList();
        return hosts.Where(static one => one.Image is null)
            .SelectMany(static one => one.WithOthers.Select(static each => each.Name).Concat(one.Words)
                .Select(word => Path.Combine(one.Folder, word)))
            .Concat(OfContainers(cluster).SelectMany(FilesAt))
            .Prepend(Path.GetFullPath(cluster.Spec.Path)).Distinct().Where(File.Exists).Select(FileHash.Of)
            .Concat(hosts.Select(static one => one.Image?.Digest).OfType<string>()
                .Select(static digest => StableHash.Of(digest)))
            .Aggregate(StableHash.Start, static (hash, file) => StableHash.Mix(hash, file));
    }

    /// <summary>Gets the files of this machine that shape a run even if no program opens them.</summary>
    /// <remarks>These are the sources of mounts, files with variables, and test commands in mounted folders.</remarks>
    public static IEnumerable<string> OfContainers(BoundCluster cluster) => cluster.Hosts
        .SelectMany(static one => one.Mounts).Where(static mount => mount.Kind == MountKind.Bind)
        .Select(static mount => mount.Source!).Concat(cluster.Spec.Files)
        .Concat(cluster.Programs.TestCommands.Select(static command => command.Program)
            .Select(static one => (one.Image!.Root, Path: one.Image.Find(one.Name, one.Mounts)!))
            .Where(static one => !one.Path.StartsWith(one.Root, StringComparison.Ordinal))
            .Select(static one => one.Path)).Distinct();

    /// <summary>Gets the programs of all hosts, and the one that an option names, which a script may start.</summary>
    public static IEnumerable<ProgramOptions> Started(ProgramSystem system, RunSettings settings) =>
        OfNodes(system, settings).Concat(OfClients(system.With(settings))).Where(static one => one.BuiltIn is null);

    /// <summary>Says which program is missing, and how to install it; null if all are there.</summary>
    public static string? Missing(ProgramSystem system, RunSettings settings)
    {
        // A program that starts later must not be missed only then. A container may create its own.
        var cluster = system.With(settings);
        if (system.Spec.Install is not { } install)
        {
            var later = cluster.Programs.Nodes.SelectMany(static node => node.WithOthers.Skip(1));
            return Missing(later.Concat(Once(cluster)).Where(static one => one.Image is null));
        }

        if (Missing(OfNodes(system, settings)) is not { } missing)
            return Missing(OfClients(cluster)) is { } why ? $"the clients of {system.Name} cannot start: {why}" : null;
        return settings.Options.ContainsKey(Option)
            ? $"--{Option}: {missing}"
            : $"{system.Name} is not installed: run `{install}`, or give the path of your own build with --{Option}";
    }

    /// <summary>
    /// Gets a file, or the first files of a folder. A whole project can be mounted, with its results.
    /// </summary>
    private static IEnumerable<string> FilesAt(string path) => Directory.Exists(path)
        ? Directory.EnumerateFiles(path, "*", new EnumerationOptions()).Order(StringComparer.Ordinal).Take(MaxMounted)
        : [path];

    private static IEnumerable<ProgramOptions> OfNodes(ProgramSystem system, RunSettings settings)
    {
        var nodes = system.With(settings).Programs.Nodes;
        return nodes.SelectMany(static node => node.WithOthers).Concat(system.Declared
            .Where(one => one.Option.Name == Option && nodes[0].Image is null)
            .SelectMany(one => one.WrittenIn(settings).Split(','))
            .Select(name => nodes[0] with { Name = system.Origin?.Place.Find(name) ?? name }));
    }

    private static IEnumerable<ProgramOptions> OfClients(BoundCluster cluster) =>
        cluster.Programs.Clients.Concat(Once(cluster));

    private static IEnumerable<ProgramOptions> Once(BoundCluster cluster) =>
        new[] { cluster.Programs.Setup, cluster.Programs.Finally }.OfType<ProgramOptions>();

    private static string? Missing(IEnumerable<ProgramOptions> programs)
    {
        try
        {
            foreach (var program in programs.Where(static one => one.BuiltIn is null)) program.FindFile();
            return null;
        }
        catch (ProgramException error)
        {
            return error.Message;
        }
    }
}
