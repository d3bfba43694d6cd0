using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;
using Faultline.Workbench;
using Faultline.Workbench.Runs;

namespace Faultline.Web.Runs;

/// <summary>Operations that a lesson lists in the entry <c>load</c>, which scenario files do not have.</summary>
/// <param name="Operations">Reads and writes of one key, in the place of random operations; null for none.</param>
/// <param name="Lines">What the first user of a chat types, beside the random operations; null for nothing.</param>
internal sealed record ListedLoad(IReadOnlyList<ListedOperation>? Operations = null,
    IReadOnlyList<TypedLine>? Lines = null)
{
    private const string Entry = "load";
    private const string Key = "x";
    private const int MaxOperations = 10_000;

    /// <summary>Takes the load out of the scenario that a page has sent.</summary>
    /// <exception cref="BadInputException">The load cannot be read.</exception>
    public static (string Scenario, ListedLoad? Load) Split(string scenario)
    {
        if (!scenario.StartsWith('{') || !scenario.Contains($"\"{Entry}\":", StringComparison.Ordinal))
            return (scenario, null);
        try
        {
            var entries = JsonNode.Parse(scenario)!.AsObject();
            var load = entries[Entry].Deserialize(LoadJson.Default.ListedLoad);
            entries.Remove(Entry);
            return (entries.ToJsonString(), load);
        }
        catch (JsonException error)
        {
            throw new BadInputException("This link has a load that cannot be read: open the lesson again.", error);
        }
    }

    /// <summary>Gives a run these operations.</summary>
    /// <exception cref="BadInputException">They do not fit the run.</exception>
    public RunSetup In(RunSetup setup, CancellationToken cancellation)
    {
        if (setup.HasPrograms || (Lines is null && !SystemRegistry.IsStore(setup.System))) throw Misfit(setup);
        var all = Lines is null
            ? (Operations ?? []).SelectMany(one => Repeated(one, setup))
            : WithLines(Lines, setup, cancellation);
        ScriptedOperation[] script = [.. all.Take(MaxOperations + 1).OrderBy(static one => one.Time)];
        return script.Length <= MaxOperations
            ? RunSetup.Create(setup.System, setup.Settings, setup.Plan, new WorkloadScript(script))
            : throw Misfit(setup);
    }

    private static IEnumerable<ScriptedOperation> Repeated(ListedOperation listed, RunSetup setup)
    {
        if (listed.Client < 1 || listed.Client > setup.Settings.Clients) throw Misfit(setup);
        for (var at = listed.At; at < setup.Settings.Duration.TotalSeconds; at += listed.Every)
        {
            yield return new ScriptedOperation
            {
                Time = TimeIn(setup, at),
                Client = NodeId.Client(listed.Client),
                Operation = listed.Write is { } value ? new KvPut(Key, value) : new KvGet(Key),
            };
            if (listed.Every <= 0) yield break;
        }
    }

    /// <summary>The checks of a chat tell messages apart by their texts, so each line begins with its number.</summary>
    private static IEnumerable<ScriptedOperation> WithLines(
        IReadOnlyList<TypedLine> lines, RunSetup setup, CancellationToken cancellation)
    {
        var drawn = WorkloadScript.Create(Runner.Serve(setup, cancellation).History, setup.Settings.Clients).Operations;
        var own = drawn.FirstOrDefault(static one => one.Client == NodeId.Client(1) && one.Operation is ChatPost);
        if (own?.Operation is not ChatPost post) throw Misfit(setup);
        return drawn.Concat(lines.Select((line, place) => own with
        {
            Time = TimeIn(setup, line.At),
            Operation = post with { Text = string.Create(CultureInfo.InvariantCulture, $"{place + 1}: {line.Text}") },
        }));
    }

    private static TimeSpan TimeIn(RunSetup setup, double seconds) =>
        seconds >= 0 && seconds <= setup.Settings.Duration.TotalSeconds
            ? TimeSpan.FromSeconds(seconds)
            : throw Misfit(setup);

    private static BadInputException Misfit(RunSetup setup) =>
        new($"The load of this link does not fit its run of {setup.System.Name}: open the lesson again.");
}

/// <summary>A read or a write.</summary>
/// <param name="At">Its time in seconds.</param>
/// <param name="Client">The number of its client.</param>
/// <param name="Write">The value; null for a read.</param>
/// <param name="Every">The seconds after which it is repeated; 0 for never.</param>
internal sealed record ListedOperation(double At, int Client, string? Write = null, double Every = 0);

/// <summary>A line of a chat.</summary>
/// <param name="At">The time in seconds at which it is sent.</param>
/// <param name="Text">Its text.</param>
internal sealed record TypedLine(double At, string Text);

/// <summary>The JSON options for listed loads.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow, RespectNullableAnnotations = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ListedLoad))]
internal sealed partial class LoadJson : JsonSerializerContext;
