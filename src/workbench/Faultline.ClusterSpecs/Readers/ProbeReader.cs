using Faultline.Programs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Readers;

/// <summary>
/// Turns a cluster into one for experiments, whose probes decide when faults begin and when a run ends.
/// </summary>
internal static class ProbeReader
{
    /// <summary>Adds the user's command to a cluster. A compose file has added the user's service already.</summary>
    /// <exception cref="BadInputException">The choice does not fit the file.</exception>
    public static ClusterSpec Apply(ClusterSpec spec, YamlMap file, ProbeChoice choice)
    {
        if (choice.Service is not null && spec.Section is null)
            throw new BadInputException($"{spec.Path} is no compose file, so it has no services: leave out --service");
        var place = file.PositionOf("clients");
        var clients = spec.Clients.Select(client => client with
        {
            Environment = [.. client.Environment, (ProgramOptions.PacedVariable, new Template("1", place))],
        });
        return spec with
        {
            Probes = choice,
            Nodes = WithOldImages(spec, choice.UpgradeFrom ?? new Dictionary<string, string>()),
            MayCounterLag = file.Find("check") is null
                && spec.Clients.Any(static client => client.Programs[0].Client is { Object.Model: "counter" }),
            Clients = choice is { Service: null, Command: [_, ..] words }
                ? [.. clients, OnUsersMachine(words, choice.Folder, place)]
                : [.. clients],
            Start = FaultStart.AfterSetUp,
            StartLimit = ClusterReader.SlowStart,
            RunsTemplates = false,
        };
    }

    /// <summary>Gets a command whose words are exactly those of the user.</summary>
    public static CommandSpec CommandOf(IEnumerable<string> words, Position place) =>
        new([.. words.Select(word => new Template(word, place, IsLiteral: true))]);

    /// <summary>
    /// Lets services start with old images. A deploy upgrades them, and the next one rolls them back.
    /// </summary>
    private static HostSpec[] WithOldImages(ClusterSpec spec, IReadOnlyDictionary<string, string> images)
    {
        var services = spec.Nodes.Where(static node => node.Image is not null).Select(NameOf).Distinct().ToList();
        if (images.Keys.Except(services).FirstOrDefault() is { } unknown)
        {
            var remedy = services.Count > 0 ? $"use one of {string.Join(", ", services)}" : "leave the option out";
            throw new BadInputException($"--upgrade-from names {unknown}, which is no service with an image: {remedy}");
        }

        return [.. spec.Nodes.Select(node => images.TryGetValue(NameOf(node), out var old) ? From(old, node) : node)];

        static string NameOf(HostSpec node) => node.Service?.Name ?? node.Name ?? "";

        static HostSpec From(string image, HostSpec node)
        {
            var name = new Template(image, node.Position, IsLiteral: true);
            var old = node with { Image = node.Image! with { Name = name, MayPull = true }, Upgrade = null };
            return old with { Upgrade = node with { Upgrade = old } };
        }
    }

    private static HostSpec OnUsersMachine(IReadOnlyList<string> words, string? folder, Position place)
    {
        // A host sees only its own directory, so a command below the project starts from the project's.
        var isOutside = folder?.Split('/')[0] == "..";
        string[] change = folder is null || isOutside ? [] : ["sh", "-c", "cd \"$0\" && exec \"$@\"", folder];
        return new(place, ProbeChoice.CommandHost, [new(place, CommandOf([.. change, .. words], place))], [], null)
        {
            Folder = isOutside ? folder : null,
        };
    }
}
