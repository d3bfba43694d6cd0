using System.Globalization;
using Faultline.Maelstrom;
using Faultline.Simulation.Networks;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Exercises;

/// <summary>What the runs of an exercise are like, and what a solution may use. Each part can change what the exercise says.</summary>
public sealed record ExerciseConditions
{
    /// <summary>The names of the entries in a file.</summary>
    internal static readonly string[] Entries =
    [
        "nodes", "rate", "for", "latency", "limit", "memory", "messages", "median", "longest", "available",
    ];

    private const int MaxNodes = 99;

    private const string Number = "a whole number from 1";

    /// <summary>Gets the number of nodes. Default: 5.</summary>
    public int Nodes { get; init; } = 5;

    /// <summary>Gets the operations per second of all clients together. Default: 5.</summary>
    public decimal Rate { get; init; } = 5;

    /// <summary>Gets the virtual time in which clients ask. Default: 20 s.</summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Gets the latency between nodes. Default: none.</summary>
    public LatencyDistribution Latency { get; init; } = LatencyDistribution.Constant(TimeSpan.Zero);

    /// <summary>Gets the real time that a solution may take for a part. Default: five minutes.</summary>
    public TimeSpan Limit { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Gets the limits of <see cref="MaelstromSystem"/> that a solution must keep, by the names of its options.</summary>
    public IReadOnlyDictionary<string, string> Limits { get; init; } = new Dictionary<string, string> { [MaelstromSystem.Memory] = "1024" };

    /// <summary>Gets these conditions with the changes of a file, or of a part of it.</summary>
    internal ExerciseConditions With(YamlMap file)
    {
        var limits = new Dictionary<string, string>(Limits);
        Change("memory", MaelstromSystem.Memory, TryWhole, Number + ", in MB");
        Change("messages", MaelstromSystem.MaxMessages, TryWhole, Number);
        Change("median", MaelstromSystem.MaxMedian, TryMilliseconds, Model.Clocks.Duration.Form);
        Change("longest", MaelstromSystem.MaxLatency, TryMilliseconds, Model.Clocks.Duration.Form);
        Change("available", MaelstromSystem.Available, TryPercent, "a share such as 99.9%");
        var rate = Parsers.Number<decimal>(NumberStyles.AllowDecimalPoint, static rate => rate is > 0 and <= RunSetup.MaxRate);
        return new ExerciseConditions
        {
            Nodes = file.Value("nodes", Nodes, Parsers.Whole(1, MaxNodes), $"a number from 1 to {MaxNodes}"),
            Rate = file.Value("rate", Rate, rate, "operations per second, such as 10"),
            Duration = file.Value("for", Duration, TryTime, Model.Clocks.Duration.Form),
            Latency = file.Value("latency", Latency, LatencyDistribution.TryParse!, LatencyDistribution.Form),
            Limit = file.Value("limit", Limit, TryTime, Model.Clocks.Duration.Form),
            Limits = limits,
        };

        void Change(string entry, string option, TryParse<string> parse, string form)
        {
            if (file.Value(entry, "", parse, form) is { Length: > 0 } value) limits[option] = value;
        }
    }

    private static bool TryTime(string text, out TimeSpan time) => Model.Clocks.Duration.TryParse(text, out time) && time > TimeSpan.Zero;

    private static bool TryWhole(string text, out string value)
    {
        value = text;
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0;
    }

    private static bool TryMilliseconds(string text, out string value)
    {
        var isTime = TryTime(text, out var time);
        value = Math.Ceiling(time.TotalMilliseconds).ToString(CultureInfo.InvariantCulture);
        return isTime;
    }

    private static bool TryPercent(string text, out string value)
    {
        value = text.TrimEnd('%');
        return text.EndsWith('%')
            && decimal.TryParse(value, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var share) && share <= 100;
    }
}
