using System.Globalization;
using System.Text.Json;
using Faultline.Simulation.Faults;
using Faultline.Testing.Searches;

namespace Faultline.Testing.Launching;

/// <summary>The settings of a check: those of the test, unless environment variables override them.</summary>
internal sealed record LaunchSettings
{
    private const ulong MaxSeeds = 1_000_000_000;

    /// <summary>Variables that name certain runs.</summary>
    private static readonly string[] Named = ["FAULTLINE_SEED", "FAULTLINE_SEEDS", "FAULTLINE_PLAN"];

    /// <summary>The first seed.</summary>
    public required ulong First { get; init; }

    /// <summary>The last seed.</summary>
    public required ulong Last { get; init; }

    /// <summary>Whether each seed runs in two processes, which must do the same.</summary>
    public bool Twice { get; init; }

    /// <summary>Whether a variable names the seeds or the faults. Then each seed runs, even if it cannot differ from others.</summary>
    public bool IsNamed { get; init; }

    /// <summary>The number of processes among which the seeds are divided.</summary>
    public int Processes { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether the one seed runs in the test's own process.</summary>
    public bool Inline { get; init; }

    /// <summary>Whether the reason is an attached debugger, and not a request.</summary>
    public bool IsDebugged { get; init; }

    /// <summary>Whether the process that runs the seeds waits for a debugger.</summary>
    public bool Wait { get; init; }

    /// <summary>Whether every event is printed.</summary>
    public bool Trace { get; init; }

    /// <summary>The fault plan to use instead of one drawn from the seed; null to draw it.</summary>
    public FaultPlan? Plan { get; init; }

    /// <summary>The time limit for shrinking a failing plan; zero disables shrinking.</summary>
    public TimeSpan Shrinking { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The limits of a search; null to run seeds one after another.</summary>
    public SearchBounds? Search { get; init; }

    /// <summary>The coordinator whose workers perform a search; null for this machine.</summary>
    public string? On { get; init; }

    /// <summary>Whether to show the output of the code at once.</summary>
    public bool Echo { get; init; }

    /// <summary>Reads the environment.</summary>
    /// <param name="variable">Gets the value of a variable; null if it is not set.</param>
    /// <param name="seeds">The number of seeds that the test wants.</param>
    /// <param name="first">Its first seed.</param>
    /// <param name="twice">Whether it wants each seed in two processes.</param>
    /// <param name="debugged">Whether a debugger is attached to this process, and to none that it could start.</param>
    /// <param name="search">The limits of a search, if the test wants one.</param>
    /// <exception cref="ArgumentException">A variable cannot be used; the message is for the user.</exception>
    public static LaunchSettings Read(
        Func<string, string?> variable, int seeds, ulong first, bool twice, bool debugged, SearchBounds? search = null)
    {
        // A variable that is set to nothing is not set: some shells cannot do better.
        string? Value(string name) => string.IsNullOrWhiteSpace(variable(name)) ? null : variable(name)!.Trim();
        bool Flag(string name) => Value(name) switch
        {
            null or "0" or "false" => false,
            "1" or "true" => true,
            var other => throw new ArgumentException($"{name} is \"{other}\": set it to 1, or leave it out"),
        };
        var (from, to) = Range(Value("FAULTLINE_SEED"), Value("FAULTLINE_SEEDS"), seeds, first);

        // A user who names seeds or faults wants to see these, and no search for others.
        var named = Named.FirstOrDefault(name => Value(name) is not null);
        if (Value("FAULTLINE_SEARCH") is { } searched)
        {
            if (named is not null) throw new ArgumentException($"FAULTLINE_SEARCH and {named} are both set: leave one of them out");
            search = new SearchBounds(ReadLimit(searched));
        }

        // A debugger is attached for the test's body, unless the variable is set to 0.
        var isDebugged = debugged && Value("FAULTLINE_INLINE") is null && !Flag("FAULTLINE_WAIT");
        if (isDebugged) to = from;
        var settings = new LaunchSettings
        {
            First = from,
            Last = to,
            Twice = Flag("FAULTLINE_TWICE") || twice,
            IsNamed = named is not null,
            Processes = Value("FAULTLINE_PROCESSES") is { } processes ? ReadProcesses(processes) : Environment.ProcessorCount,
            Inline = Flag("FAULTLINE_INLINE") || isDebugged,
            IsDebugged = isDebugged,
            Wait = Flag("FAULTLINE_WAIT"),
            Trace = Flag("FAULTLINE_TRACE"),
            Echo = Value("FAULTLINE_SEED") is not null || Flag("FAULTLINE_TRACE") || Flag("FAULTLINE_WAIT"),
            Plan = Value("FAULTLINE_PLAN") is { } path ? ReadPlan(path) : null,
            Search = named is null && !isDebugged ? search : null,
            On = Value("FAULTLINE_ON"),
            Shrinking = Value("FAULTLINE_SHRINK") is { } time ? ReadTime(time) : TimeSpan.FromSeconds(30),
        };
        if (settings.Inline && (from != to || settings.Search is not null))
            throw new ArgumentException("FAULTLINE_INLINE runs a single seed: set FAULTLINE_SEED, such as FAULTLINE_SEED=17");
        return settings;
    }

    private static (ulong First, ulong Last) Range(string? seed, string? range, int seeds, ulong first)
    {
        if (seed is not null && range is not null)
            throw new ArgumentException("FAULTLINE_SEED and FAULTLINE_SEEDS are both set: leave one of them out");
        if (seed is not null)
        {
            return TrySeed(seed, out var one)
                ? (one, one)
                : throw new ArgumentException($"FAULTLINE_SEED is \"{seed}\", which is not a valid seed: write a number such as 17");
        }

        if (range is null) return (first, first + (ulong)seeds - 1);
        if (TrySeed(range, out var count) && count is > 0 and <= MaxSeeds && first <= ulong.MaxValue - count)
            return (first, first + count - 1);
        var ends = range.Split("..");
        if (ends.Length == 2 && TrySeed(ends[0], out var from) && TrySeed(ends[1], out var to) && from <= to && to - from < MaxSeeds)
            return (from, to);
        throw new ArgumentException(
            $"FAULTLINE_SEEDS is \"{range}\": write a number such as 1000, or a range such as 1..1000, up to a billion");
    }

    private static bool TrySeed(string text, out ulong seed) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out seed);

    private static int ReadProcesses(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0
            ? Math.Min(count, Environment.ProcessorCount)
            : throw new ArgumentException($"FAULTLINE_PROCESSES is \"{text}\": write a number such as 1");

    private static TimeSpan ReadLimit(string text) => Duration.TryParse(text, out var time) && time > TimeSpan.Zero
        ? time
        : throw new ArgumentException($"FAULTLINE_SEARCH is \"{text}\": write a time limit such as 10m");

    private static TimeSpan ReadTime(string text)
    {
        if (text == "0") return TimeSpan.Zero;
        return Duration.TryParse(text, out var time) && time >= TimeSpan.Zero
            ? time
            : throw new ArgumentException($"FAULTLINE_SHRINK is \"{text}\": write a time limit such as 30s, or 0 to turn it off");
    }

    private static FaultPlan ReadPlan(string path)
    {
        try
        {
            using var file = new StreamReader(path);
            var text = InputLimits.ReadToEnd(file, InputLimits.WrittenBytes);
            return JsonSerializer.Deserialize(text, FaultJson.Default.FaultPlan)
                ?? throw new JsonException("it holds nothing");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new ArgumentException($"FAULTLINE_PLAN names {path}, which cannot be read: {error.Message}", error);
        }
        catch (JsonException error)
        {
            throw new ArgumentException(
                $"FAULTLINE_PLAN names {path}, which is not a valid fault plan: {error.Message}; "
                + "use the plan.json of a failed test", error);
        }
    }
}
