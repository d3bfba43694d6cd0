using System.Globalization;
using System.Text;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Testing.Launching;

/// <summary>Keeps the last events of a run, and tells them in words, with the hosts' names.</summary>
/// <param name="print">Called for each event at once; null for none.</param>
internal sealed class EventLog(Action<string>? print = null) : WorldObserver
{
    /// <summary>The maximum number of events that are kept: the last ones.</summary>
    private const int MaxKept = 10_000;

    /// <summary>The maximum number of these events that are printed.</summary>
    private const int MaxLines = 2_000;

    /// <summary>The maximum number of a packet's bytes to print.</summary>
    private const int MaxBytes = 64;

    private readonly Queue<TraceEntry> _kept = new();
    private Simulation? _simulation;

    public override bool WantsTrace => true;

    /// <summary>Sets the simulation whose events are logged.</summary>
    public void Of(Simulation simulation) => _simulation = simulation;

    public override void OnTrace(in TraceEntry entry)
    {
        print?.Invoke(Line(entry));
        // Events after the point where two runs diverge do not explain why.
        if (_simulation!.World.Trace.DivergedAt >= 0) return;
        Outages.Add(entry);
        HasDropped |= _kept.Count == MaxKept;
        if (_kept.Count == MaxKept) _kept.Dequeue();
        _kept.Enqueue(entry);
    }

    /// <summary>The events that were kept.</summary>
    public IReadOnlyCollection<TraceEntry> Kept => _kept;

    /// <summary>Whether there were more.</summary>
    public bool HasDropped { get; private set; }

    /// <summary>The outages of hosts.</summary>
    public OutageRecording Outages { get; } = new();

    /// <summary>The last events, one a line.</summary>
    public IEnumerable<string> Lines() => _kept.TakeLast(MaxLines).Select(entry => Line(entry));

    /// <summary>The steps of one event with their times.</summary>
    public IReadOnlyList<string> LinesOf(long number) => [.. _kept.Where(entry => entry.Event == number).Select(entry => Line(entry))];

    /// <summary>A line with something that happened.</summary>
    public static string Line(TimeSpan time, string words) => $"{Duration.Format(time),14}  {words}";

    private string Line(in TraceEntry entry) => Line(entry.Time, Words(entry));

    /// <summary>A step in words, with the hosts' names.</summary>
    public string Words(in TraceEntry entry)
    {
        var (host, peer) = (Name(entry.Host), Name(entry.Peer));
        return entry.Kind switch
        {
            TraceKind.Started => $"{host} starts, start {entry.Number}",
            TraceKind.Stopped => $"{host} goes down",
            TraceKind.Sent => $"{host} sends to {peer}: {What(entry)}",
            TraceKind.Arrived => $"{host} gets from {peer}: {What(entry)}",
            TraceKind.Lost => $"message {entry.Number} from {host} to {peer} is lost: {What(entry)}",
            TraceKind.Missed => $"from {peer} comes to {host}, which is down: {What(entry)}",
            TraceKind.Timer => $"{host}: timer {What(entry)}",
            TraceKind.DiskAsked => $"{host} asks its disk: {What(entry)}",
            TraceKind.DiskDone => $"{host}'s disk is done: {What(entry)}",
            TraceKind.FaultBegan => $"fault begins: {_simulation!.WithNames(What(entry))}",
            TraceKind.FaultHealed => $"fault has healed: {_simulation!.WithNames(What(entry))}",
            _ => $"{host} {entry.Kind}: {What(entry)}",
        };
    }

    private string Name(NodeId id) => id == default
        ? "the world"
        : _simulation!.Hosts.FirstOrDefault(host => host.Id == id)?.Name ?? id.ToString();

    /// <summary>Describes the subject of a step.</summary>
    public static string What(in TraceEntry entry) => entry.What switch
    {
        IpPacket { Bytes.Length: > 0 } packet => $"{packet}: {Shown(packet.Bytes.Span)}",
        StorageCompletion done => $"{done.Request} of {done.File}: {done.Status}",
        Fault fault => $"{fault.Kind} {fault.Where}",
        { } what => what.ToString() ?? "",
        null => "",
    };

    /// <summary>Formats bytes as text if they are text, and otherwise as hexadecimal digits.</summary>
    private static string Shown(ReadOnlySpan<byte> bytes)
    {
        var part = bytes[..Math.Min(bytes.Length, MaxBytes)];
        var rest = part.Length < bytes.Length ? "..." : "";
        var isText = true;
        foreach (var one in part) isText &= one is >= 0x20 and < 0x7F or (byte)'\r' or (byte)'\n' or (byte)'\t';
        return isText
            ? string.Create(CultureInfo.InvariantCulture, $"\"{Encoding.ASCII.GetString(part).ReplaceLineEndings(" ")}\"{rest}")
            : Convert.ToHexStringLower(part) + rest;
    }
}
