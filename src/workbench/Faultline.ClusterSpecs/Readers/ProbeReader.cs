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

    private static HostSpec OnUsersMachine(IReadOnlyList<string> words, string? folder, Position place)
    {
        string[] change = folder is null ? [] : ["sh", "-c", "cd \"$0\" && exec \"$@\"", folder];
        return new(place, ProbeChoice.CommandHost, [new(place, CommandOf([.. change, .. words], place))], [], null);
    }
}
