using Faultline.Maelstrom;
using Faultline.Programs;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Bundles;

/// <summary>Lists what the run of a bundle starts, from its description and not from its sender's pages.</summary>
internal static class BundleCommands
{
    /// <returns>Null if it starts no program.</returns>
    public static BundleNotice? Of(RunSetup setup) => setup.System switch
    {
        ProgramSystem system => new(
            [.. LinesOf(system, setup.Settings)], system.HasNamespaces ? null : "without namespaces"),
        MaelstromSystem => new(
            [$"nodes: {setup.Settings.Options.GetValueOrDefault(MaelstromSystem.Program)}"],
            "with access to all your files"),
        _ => null,
    };

    private static IEnumerable<string> LinesOf(ProgramSystem system, RunSettings settings)
    {
        var cluster = system.With(settings).Programs;
        var hosts = cluster.Hosts.Nodes.Concat(cluster.Hosts.Clients).Select(system.With(settings).NameOf)
            .Zip(cluster.Nodes.Concat(cluster.Clients));
        IEnumerable<(string Name, ProgramOptions? Program)> all =
        [
            .. hosts, ("setup", cluster.Setup), ("finally", cluster.Finally),
            .. cluster.TestCommands.Select(static one => ("test command", one.Program)),
        ];
        return from host in all
               from program in host.Program?.WithOthers ?? []
               group host.Name by LineOf(system.Origin!.Place.AsSeen(program)) into same
               select $"{string.Join(' ', same.Distinct())}{same.Key}";
    }

    private static string LineOf(ProgramOptions program) => (program.Image is { } image ? $" in {image.Name}: " : ": ")
        + Mask.Values.AsWritten(CommandWords.Join([program.Name, .. program.Arguments]));
}
