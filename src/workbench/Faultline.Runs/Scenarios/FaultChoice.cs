using Faultline.Simulation.Faults;
using Faultline.Workbench.Engines;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Scenarios;

/// <summary>The faults that a user has selected: kinds by name, a profile with rates, or a list of faults.</summary>
/// <param name="Name">The kinds and groups, or the name of the file.</param>
/// <param name="Profile">The profile, if the file contains one.</param>
/// <param name="Plan">The faults, if the file lists them.</param>
/// <param name="Swarm">Whether to enable a random subset of kinds for each seed.</param>
public sealed record FaultChoice(string Name, FaultProfile? Profile = null, FaultPlan? Plan = null, bool Swarm = false)
{
    /// <summary>Parses the value of <c>--faults</c>.</summary>
    /// <param name="text">Kinds and groups joined by commas, or a file with a profile or plan.</param>
    /// <returns>The selection.</returns>
    /// <exception cref="BadInputException">A name is unknown, or the file is invalid.</exception>
    public static FaultChoice Parse(string text) => Parse(text, HostNaming.None);

    /// <summary>Parses the value of <c>--faults</c> for a run, whose hosts a plan can call by their names.</summary>
    /// <param name="text">Kinds and groups joined by commas, or a file with a profile or plan.</param>
    /// <param name="run">The run.</param>
    /// <returns>The selection.</returns>
    /// <exception cref="BadInputException">A name is unknown, or the file is invalid.</exception>
    public static FaultChoice Parse(string text, RunSettings run) => Parse(text, NamingOf(run));

    /// <summary>Gets the names of the hosts of a run.</summary>
    internal static HostNaming NamingOf(RunSettings run) => RunEngine.Of(SystemRegistry.Of(run)).NamingIn(run);

    private static FaultChoice Parse(string text, HostNaming hosts)
    {
        if (Scenario.IsFile(text)) return ReadFile(text, hosts);
        try
        {
            FaultKinds.OfProfile(text);
            return new FaultChoice(text);
        }
        catch (ArgumentException error)
        {
            throw new BadInputException(error.Message, error);
        }
    }

    /// <summary>Applies the selection to settings.</summary>
    /// <param name="settings">The settings.</param>
    /// <returns>The changed settings.</returns>
    public RunSettings In(RunSettings settings) => settings with { Faults = Name, Profile = Profile, Swarm = Swarm };

    /// <summary>Reads the entry <c>faults</c> of a scenario file.</summary>
    internal static FaultChoice Read(YamlMap scenario, YamlNode entry, HostNaming hosts)
    {
        switch (entry)
        {
            case YamlScalarNode { Value: { } text }:
                return Named(scenario, "faults", text, hosts);
            case YamlSequenceNode { Children: [_, ..] kinds } when kinds.All(static kind => kind is YamlScalarNode):
                return Named(scenario, "faults", string.Join(',', kinds), hosts);
            case YamlSequenceNode list:
                return new FaultChoice("listed", Plan: YamlEntries.ReadFaults(scenario, list, hosts));
            case YamlMappingNode mapping:
                var map = scenario.Within(mapping);
                var profile = map.Find("profile");
                map.AllowOnly(profile is null ? ["swarm", "calm", "quiet", "kinds"] : ["swarm", "profile"]);
                var choice = profile is null
                    ? new FaultChoice("as written", ReadProfile(map))
                    : Named(map, "profile", map.Text("profile")!, hosts);
                if (choice.Plan is not null) throw map.Error(profile!, $"{choice.Name} is a list of faults, not a profile");
                return choice with { Swarm = map.Value("swarm", false, bool.TryParse, "true or false") };
            default:
                throw scenario.Error(entry, "faults must be a profile, such as all or none, or a list of faults");
        }
    }

    private static FaultChoice Named(YamlMap map, string entry, string text, HostNaming hosts)
    {
        // A file is named from where the scenario lies.
        if (Scenario.IsFile(text)) return ReadFile(Path.Combine(Path.GetDirectoryName(map.Path) ?? "", text), hosts);
        return map.At(entry, () => Parse(text));
    }

    private static FaultChoice ReadFile(string path, HostNaming hosts)
    {
        var map = YamlMap.Parse(
            path, InputFile.ReadText(ToolFiles.Find(path)),
            "a profile or a plan: it must be one mapping, with `kinds` or with `faults`");
        if (map.Find("faults") is not { } faults)
        {
            map.AllowOnly("summary", "calm", "quiet", "kinds");
            return new FaultChoice(path, ReadProfile(map));
        }

        map.AllowOnly("summary", "faults");
        return faults is YamlSequenceNode list
            ? new FaultChoice(path, Plan: YamlEntries.ReadFaults(map, list, hosts))
            : throw map.Error(faults, "faults must be a list of faults here");
    }

    private static FaultProfile ReadProfile(YamlMap map)
    {
        if (map.Find("kinds") is not YamlMappingNode kinds)
            throw map.Error(map.Node, "a profile needs kinds of fault, such as `kinds: {loss: {pause: 20s}, crash: }`");
        var rates = new SortedDictionary<string, FaultRate?>(StringComparer.Ordinal);
        foreach (var (key, value) in kinds.Children)
        {
            var name = key.ToString();
            if (FaultKinds.All.All(kind => kind.Name != name)) throw map.Error(key, FaultKinds.Unknown(name));
            rates[name] = value is YamlScalarNode { Value: "" } ? null : YamlEntries.ReadRate(map, value);
        }

        var profile = new FaultProfile
        {
            Summary = map.Text("summary"),
            Calm = Time("calm"),
            Quiet = Time("quiet"),
            Kinds = rates,
        };
        return profile.Validate() is { } objection ? throw map.Error(kinds, objection) : profile;

        TimeSpan? Time(string name) => map.Find(name) is null ? null : map.Needed<TimeSpan>(name, Duration.TryParse, Duration.Form);
    }
}
