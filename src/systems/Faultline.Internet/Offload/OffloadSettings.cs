namespace Faultline.Internet.Offload;

/// <summary>The validated options of <see cref="OffloadSystem"/>.</summary>
internal sealed class OffloadSettings(SystemOptions options, bool isReal = false)
{
    public const string Measured = "measured";
    public const string Server = "server";
    public const string Device = "device";

    public const string Gaps = "gaps";
    public const string OldTexts = "old-texts";
    public const string NoDeadline = "no-deadline";
    public const string EndlessHedges = "endless-hedges";

    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("place", Measured, "where speech is recognized: where it is faster by what the device has measured, or always in one place",
            Measured, Server, Device),
        new("goal", "time", "what the choice of the place minimizes: latency or the device's energy", "time", "energy"),
        new("split", "off", "whether a device may do the first step itself, and send the features of the sound, which are much shorter",
            "on", "off"),
        new("start", "170", "time that a server needs to start its recognizer, in milliseconds, once for all recordings of a batch"),
        new("each", "30", "time that a server then needs for each recording, in milliseconds"),
        new("slower", "10", "how many times longer a device takes than a server for one recording"),
        new("slow-server", "1", "how many times longer the first server takes than the others"),
        new("deadline", "4000", "deadline of a request in milliseconds"),
        new("batch", "8", "maximum number of recordings per batch"),
        new("batch-wait", "20", "how long a server waits for others before it begins with one recording, in milliseconds"),
        new("queue", "100", "maximum number of recordings that a server holds; further ones are refused"),
        new("refuse", "on", "whether a server refuses at once what it cannot recognize before the deadline", "on", "off"),
        new("drop-expired", "on", "whether a server skips recordings whose deadline is over", "on", "off"),
        new("fallback", "on", "whether a device begins itself when no server has answered and just enough time is left", "on", "off"),
        new("first-words", "on", "whether an idle server recognizes the beginning of a recording while the rest is on its way",
            "on", "off"),
        new("hedge", "on", "whether a device asks a second server when the first takes longer than 95% of answers did; at most for 5% "
            + "of recordings", "on", "off"),
        new("hysteresis", "on", "whether a device changes the place only for a sixth less time, and uses a network that was down "
            + "only after three good measurements", "on", "off"),
        new("probe", "5000", "time between two measurements of the network, in milliseconds"),
        new("mistake", "none", "plant a bug, to see the checks find it", "none", Gaps, OldTexts, NoDeadline, EndlessHedges),
    ];

    /// <summary>Defaults for real recordings and a real program, which several servers and devices share one machine with.</summary>
    public static IReadOnlyDictionary<string, string> RealDefaults { get; } = new Dictionary<string, string>
    {
        ["deadline"] = "15000",
        ["slower"] = "20",
    };

    /// <summary>Whether recordings are real ones, for a real program.</summary>
    public bool IsReal { get; } = isReal;

    /// <summary>The length of a part of a recording: 8,000 bytes of a real one.</summary>
    public int PartLength => IsReal ? 8 * Sound.Scale : 8;

    /// <summary>The length of new speech after which the beginning of a recording is recognized again: one second.</summary>
    public int PartOfWords => 4 * PartLength;

    public string Place { get; } = options["place"];

    public bool SavesEnergy { get; } = options["goal"] == "energy";

    public bool Splits { get; } = options.IsOn("split") && (!isReal
        ? true
        : throw new ArgumentException("option split is for simulations: the program that recognizes speech takes whole recordings"));

    public TimeSpan Start { get; } = options.Milliseconds("start");

    public TimeSpan Each { get; } = options.Milliseconds("each");

    public int Slowness { get; } = options.Number("slower", 1);

    public int SlowServer { get; } = options.Number("slow-server");

    public TimeSpan Deadline { get; } = options.Milliseconds("deadline", 1);

    public int Batch { get; } = options.Number("batch", 1);

    public TimeSpan BatchWait { get; } = options.Milliseconds("batch-wait");

    public int MaxWaiting { get; } = options.Number("queue", 1);

    public bool RefusesEarly { get; } = options.IsOn("refuse");

    public bool DropsExpired { get; } = options.IsOn("drop-expired");

    public bool FallsBack { get; } = options.IsOn("fallback");

    /// <summary>Whether users see the first words before the whole text.</summary>
    public bool ShowsFirstWords { get; } = options.IsOn("first-words");

    public bool Hedges { get; } = options.IsOn("hedge");

    public bool HasHysteresis { get; } = options.IsOn("hysteresis");

    public TimeSpan ProbeEvery { get; } = options.Milliseconds("probe", 1);

    public string Mistake { get; } = options["mistake"];

    /// <summary>The time that a server needs for several recordings together.</summary>
    public TimeSpan ServerTime(int recordings) => Start + (recordings * Each);

    /// <summary>The time that a device needs for one recording.</summary>
    public TimeSpan DeviceTime => Slowness * ServerTime(1);

    /// <summary>The time that a device needs to extract the features of a recording.</summary>
    public TimeSpan FeatureTime => DeviceTime / 20;
}
