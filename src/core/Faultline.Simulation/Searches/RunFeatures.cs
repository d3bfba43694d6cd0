using System.Numerics;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Searches;

/// <summary>Counts the features of a run, coarsely enough that two similar runs look the same.</summary>
/// <remarks>
/// A feature is a hash of a few small things: a type of message, the role of the node that received it, what that node had handled before,
/// and whether the numbers in it (ballots, slots, views) are lower or higher than the node has seen. Systems need no code for it; hints
/// (<see cref="NodeContext.Hint"/>) add features of their own. The recorder changes nothing in the run.
/// </remarks>
/// <param name="shapeOf">Gets the observed properties of a type of messages or operations.</param>
public sealed class RunFeatures(Func<Type, MessageShape> shapeOf) : WorldObserver
{
    /// <summary>The number of distinct features; two that share a position count as one.</summary>
    public const int Size = 1 << 16;

    /// <summary>The maximum number of words that count in a log line.</summary>
    private const int MaxWords = 12;

    /// <summary>
    /// The roles of a host: at its first start, at later ones, and after them by its last report about its part in the system.
    /// </summary>
    private const int FirstStart = 0, LaterStart = 1, Said = 2;

    /// <summary>The number of results of <see cref="Relation"/>.</summary>
    private const int Relations = 5;

    private static readonly int Roles = Said + Enum.GetValues<NodeEventKind>().Length;

    private readonly FeatureCounts _counts = new();

    // Shared by all runs.
    private readonly Dictionary<Type, Seen> _types = [];
    private readonly Dictionary<TimerKind, Seen> _timers = [];
    private readonly Dictionary<ulong, Seen> _files = [];
    private readonly Seen?[] _completions = new Seen?[64];
    private readonly Dictionary<(int Role, ulong Previous), Situation> _situations = [];
    private readonly int[] _placesOfSaid = new int[Roles * Roles * Relations];
    private readonly long[] _fields = new long[MessageShape.MaxFields];
    private int _handled;

    // The state of the current run.
    private readonly List<Memory?> _hosts = [];
    private readonly Dictionary<long, (Seen Operation, long Since, KeyMemory Key)> _open = [];
    private readonly Dictionary<string, KeyMemory> _keys = [];
    private readonly long[] _said = new long[Roles - Said];
    private readonly long[] _highestOfAll = new long[Roles - Said];
    private readonly Dictionary<string, ulong> _heard = [];
    private readonly List<Election> _elections = [];
    private readonly List<(Moment Moment, long Count)> _points = [];

    public override bool WantsTrace => true;

    /// <summary>The elections in this run, in order, without those of terms that a later one had superseded.</summary>
    public IReadOnlyList<Election> Elections => _elections;

    /// <summary>The features of the run, with their counts.</summary>
    public IEnumerable<(int Feature, int Count)> Met => _counts.Met;

    /// <summary>The moments for which faults could wait in this run, in a fixed order, with their counts.</summary>
    public IEnumerable<(Moment Moment, long Count)> Moments()
    {
        yield return (new Moment { Event = Moment.Start }, 1);
        foreach (var kind in Enum.GetValues<NodeEventKind>())
        {
            if (_said[(int)kind] == 0 || !new NodeEvent(kind).IsNews) continue;
            yield return (kind == NodeEventKind.BecameLeader
                ? new Moment { Event = Moment.Election }
                : new Moment { Event = Moment.Report, Type = kind.ToString() }, _said[(int)kind]);
        }

        foreach (var seen in InOrder(_types.Values))
        {
            if (seen.IsOperation) yield return (new Moment { Event = Moment.Request, Type = seen.Name }, seen.Count);
            else yield return (new Moment { Event = Moment.Message, Type = seen.Name }, seen.Count);
            if (!seen.IsOperation) yield return (new Moment { Event = Moment.Arrival, Type = seen.Name }, seen.Count);
        }

        foreach (var seen in InOrder(_timers.Values)) yield return (new Moment { Event = Moment.Timer, Type = seen.Name }, seen.Count);
        foreach (var seen in InOrder(_files.Values)) yield return (new Moment { Event = Moment.Sync, Type = seen.Name }, seen.Count);
        foreach (var point in _points) yield return point;
    }

    /// <summary>Gets or sets whether Linux programs also tell which functions they enter. Default: true.</summary>
    internal bool WantsFunctions { get; set; } = true;

    /// <summary>Records the calls and functions of Linux programs for which faults could have waited.</summary>
    internal void Reach(IEnumerable<(Moment Moment, long Count)> points) => _points.AddRange(points);

    /// <summary>Records something that only the owner of a run can tell, with two small numbers about it.</summary>
    internal void Count(string what, ulong role, ulong context) => Increment(StableHash.Of(what), 700 + role, context);

    /// <summary>Forgets the run: the next one begins.</summary>
    public void Clear()
    {
        _counts.Clear();
        foreach (var seen in _types.Values.Concat(_timers.Values).Concat(_files.Values)) seen.Count = 0;
        _hosts.Clear();
        _open.Clear();
        _keys.Clear();
        _heard.Clear();
        _elections.Clear();
        _points.Clear();
        Array.Clear(_said);
        Array.Clear(_highestOfAll);
    }

    /// <summary>Records a log line of a host. Its text, without words that contain digits, is behaviour too.</summary>
    /// <param name="host">The name of the host.</param>
    /// <param name="line">The line.</param>
    public void Hear(string host, string line)
    {
        var said = KindOf(line);
        Increment(said, 600, _heard.GetValueOrDefault(host));
        _heard[host] = said;
    }

    /// <summary>Gets a hash of a log line, which is the same for lines that differ only in their numbers.</summary>
    internal static ulong KindOf(string line) => line.Split(' ', MaxWords + 1).Take(MaxWords)
        .Where(static word => !word.AsSpan().ContainsAnyInRange('0', '9'))
        .Aggregate(0UL, static (hash, word) => StableHash.Mix(hash, StableHash.Of(word)));

    internal override bool Wants(TraceKind kind) => kind is TraceKind.Arrived or TraceKind.Timer or TraceKind.DiskDone
        or TraceKind.Started or TraceKind.Stopped or TraceKind.Requested or TraceKind.Answered or TraceKind.FaultBegan;

    public override void OnTrace(in TraceEntry entry)
    {
        switch (entry.Kind)
        {
            case TraceKind.Arrived:
                Arrive(MemoryOf(entry.Host), entry.What!);
                break;
            case TraceKind.Timer:
                Ring(MemoryOf(entry.Host), ((TimerKey)entry.What!).Kind);
                break;
            case TraceKind.DiskDone:
                Finish(MemoryOf(entry.Host), (StorageCompletion)entry.What!);
                break;
            case TraceKind.Started:
                MemoryOf(entry.Host).Begin(SituationOf(entry.Number > 1 ? LaterStart : FirstStart, 0));
                break;
            case TraceKind.Stopped:
                var stopped = MemoryOf(entry.Host).Situation;
                Increment(1, (ulong)stopped.Role, stopped.Previous);
                break;
            case TraceKind.Requested:
                Ask(entry);
                break;
            case TraceKind.Answered:
                Answer(entry);
                break;
            case TraceKind.FaultBegan when entry.What is HostFault fault:
                var struck = MemoryOf(fault.Nodes[0]).Situation;
                Increment(StableHash.Of(fault.Kind), (ulong)struck.Role, struck.Previous);
                break;
        }
    }

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        var host = MemoryOf(node);
        var kind = nodeEvent.Kind;
        if (kind == NodeEventKind.Hint)
        {
            Increment(StableHash.Of(nodeEvent.Text ?? ""), (ulong)host.Situation.Role, Magnitude(nodeEvent.Index));
            return;
        }

        _said[(int)kind]++;

        // Promises and acceptances of a whole log name no index: they are ordered by their ballots.
        var number = nodeEvent.Index == 0 ? unchecked((long)nodeEvent.Digest) : nodeEvent.Index;
        if (kind == NodeEventKind.BecameLeader && number >= _highestOfAll[(int)kind])
            _elections.Add(new Election(time, node, _highestOfAll[(int)NodeEventKind.Decided]));
        var relation = Relation(ref _highestOfAll[(int)kind], number);
        ref var place = ref _placesOfSaid[((((int)kind * Roles) + host.Situation.Role) * Relations) + (int)relation];
        if (place == 0) place = _counts.PlaceOf(200 + (ulong)kind, (ulong)host.Situation.Role, relation);
        _counts.Increment(place);
        if (kind is NodeEventKind.BecameLeader or NodeEventKind.SteppedDown or NodeEventKind.Damaged or NodeEventKind.Rejoined
            or NodeEventKind.Recovered)
            host.Situation = SituationOf(Said + (int)kind, host.Situation.Previous);
    }

    private static IEnumerable<Seen> InOrder(IEnumerable<Seen> all) =>
        all.Where(static seen => seen.Count > 0).OrderBy(static seen => seen.Name, StringComparer.Ordinal);

    /// <summary>Small numbers as they are, larger ones by their magnitude.</summary>
    private static ulong Magnitude(long value) => value < 0
        ? 1000 + (ulong)BitOperations.Log2(unchecked((ulong)-value) + 1)
        : value < 4 ? (ulong)value : 3 + (ulong)BitOperations.Log2((ulong)value);

    /// <summary>The relation of a number to the highest one before: far below, just below, equal, next, or beyond.</summary>
    private static ulong Relation(ref long highest, long value)
    {
        var relation = Math.Clamp(unchecked(value - highest), -2, 2);
        if (value > highest) highest = value;
        return (ulong)(relation + 2);
    }

    private void Arrive(Memory host, object message)
    {
        var seen = SeenOf(message, isOperation: false);
        var (fields, values) = (seen.Shape!.Fields, _fields);
        seen.Shape.Read(message, values);
        var places = seen.PlacesIn(host.Situation.Role);
        for (var i = 0; i < fields.Length; i++)
        {
            // Nearly always a switch is as it was, and a number the highest one or the next. That says nothing, and takes most of the time.
            var (field, value) = (fields[i], values[i]);
            ref var known = ref host.KnownOf(field.Place);
            var step = unchecked(value - known);
            if (step == 0) continue;
            ulong code;
            if (field.IsSmall)
            {
                known = value;
                code = Math.Min(Magnitude(value), Seen.Codes - 1);
            }
            else if (step == 1)
            {
                known = value;
                continue;
            }
            else
            {
                code = Relation(ref known, value);
            }

            ref var place = ref places[(i * Seen.Codes) + (int)code];
            if (place == 0) place = _counts.PlaceOf(seen.Digest ^ field.Digest, (ulong)host.Situation.Role, 10 + code);
            _counts.Increment(place);
        }

        Handle(host, seen);
    }

    private void Ring(Memory host, TimerKind timer)
    {
        if (!_timers.TryGetValue(timer, out var seen)) _timers[timer] = seen = new Seen(_handled++, timer.Name, timer.Digest);
        seen.Count++;
        Handle(host, seen);
    }

    private void Finish(Memory host, in StorageCompletion done)
    {
        var code = ((int)done.Request * 8) + (int)done.Status;
        Handle(host, _completions[code] ??= new Seen(_handled++, "", (ulong)code + 100));
        if (!_files.TryGetValue(done.File.Digest, out var file))
            _files[done.File.Digest] = file = new Seen(_handled++, done.File.Name, done.File.Digest);
        file.Count++;
    }

    /// <summary>
    /// Counts a step by what the host handled before it, and by its role. Each step leads to the next situation without a lookup.
    /// </summary>
    private void Handle(Memory host, Seen what)
    {
        ref var step = ref host.Situation.StepOf(what.Number);
        if (step.Next is null)
        {
            var (role, previous) = (host.Situation.Role, host.Situation.Previous);
            step = (_counts.PlaceOf(what.Digest, (ulong)role, previous), SituationOf(role, what.Digest));
        }

        _counts.Increment(step.Place);
        host.Situation = step.Next;
    }

    private void Ask(in TraceEntry entry)
    {
        var seen = SeenOf(entry.What!, isOperation: true);
        var name = seen.Shape!.Key?.Invoke(entry.What!) ?? "";
        if (!_keys.TryGetValue(name, out var key)) _keys[name] = key = new KeyMemory();
        Increment(seen.Digest, 300 + (ulong)Math.Min(key.Open, 4), key.Last);
        key.Open++;
        _open[entry.Number] = (seen, entry.Time.Ticks, key);
    }

    private void Answer(in TraceEntry entry)
    {
        if (!_open.Remove(entry.Number, out var open)) return;
        open.Key.Open--;
        var isOk = entry.What is OperationResult;
        if (isOk) open.Key.Last = open.Operation.Digest;

        // In steps of a quarter of an octave: a search that is to exceed a bound sees that it comes nearer.
        var milliseconds = (entry.Time.Ticks - open.Since) / TimeSpan.TicksPerMillisecond;
        var octave = BitOperations.Log2((ulong)milliseconds + 1);
        var quarter = (((milliseconds + 1) << 2) >> octave) & 3;
        Increment(open.Operation.Digest, isOk ? 400UL : 500, ((ulong)octave << 2) + (ulong)quarter);
    }

    private void Increment(ulong what, ulong role, ulong context) => _counts.Increment(_counts.PlaceOf(what, role, context));

    private Memory MemoryOf(NodeId host)
    {
        var place = host.Number > 0 ? 2 * host.Number : (-2 * host.Number) + 1;
        if (place < _hosts.Count && _hosts[place] is { } known) return known;
        while (_hosts.Count <= place) _hosts.Add(null);
        return _hosts[place] = new Memory(SituationOf(FirstStart, 0));
    }

    private Situation SituationOf(int role, ulong previous)
    {
        if (!_situations.TryGetValue((role, previous), out var situation))
            _situations[(role, previous)] = situation = new Situation(role, previous);
        return situation;
    }

    private Seen SeenOf(object what, bool isOperation)
    {
        var type = what.GetType();
        if (!_types.TryGetValue(type, out var seen))
        {
            var shape = shapeOf(type);
            _types[type] = seen = new Seen(_handled++, isOperation ? MomentWatch.NameOfOperation(what) : shape.Name, shape.Digest)
            {
                Shape = shape,
                IsOperation = isOperation,
            };
        }

        seen.Count++;
        return seen;
    }

    /// <summary>A type of thing that comes to hosts.</summary>
    /// <param name="number">A small number of its own, which differs between observers.</param>
    /// <param name="name">The name in traces.</param>
    /// <param name="digest">The same in every process.</param>
    private sealed class Seen(int number, string name, ulong digest)
    {
        /// <summary>The number of values of a field that are told apart.</summary>
        public const int Codes = 32;

        private readonly int[]?[] _places = new int[]?[Roles];

        public int Number { get; } = number;

        public string Name { get; } = name;

        public ulong Digest { get; } = digest;

        public MessageShape? Shape { get; init; }

        public bool IsOperation { get; init; }

        /// <summary>The number of times that it occurred in this run.</summary>
        public long Count { get; set; }

        /// <summary>The features of its fields when it arrives at a host in a role; zero for those that are not known yet.</summary>
        public int[] PlacesIn(int role) => _places[role] ??= new int[Shape!.Fields.Length * Codes];
    }

    /// <summary>The role of a host, and the last thing that it handled.</summary>
    private sealed class Situation(int role, ulong previous)
    {
        private (int Place, Situation? Next)[] _steps = new (int, Situation?)[32];

        public int Role { get; } = role;

        public ulong Previous { get; } = previous;

        /// <summary>The feature of handling something in this situation, and the situation after it; null if it is not known yet.</summary>
        public ref (int Place, Situation? Next) StepOf(int number)
        {
            if (number >= _steps.Length) Array.Resize(ref _steps, 2 * number);
            return ref _steps[number];
        }
    }

    /// <summary>The relevant history of a host.</summary>
    private sealed class Memory(Situation situation)
    {
        private long[] _known = new long[32];

        public Situation Situation { get; set; } = situation;

        /// <summary>Resets the history when the host's process starts.</summary>
        public void Begin(Situation first)
        {
            Situation = first;
            Array.Clear(_known);
        }

        /// <summary>The highest number that it was told under a name, or how a switch of that name was last.</summary>
        public ref long KnownOf(int place)
        {
            if (place >= _known.Length) Array.Resize(ref _known, 2 * place);
            return ref _known[place];
        }
    }

    /// <summary>The operations on a key.</summary>
    private sealed class KeyMemory
    {
        public int Open { get; set; }

        public ulong Last { get; set; }
    }
}

/// <summary>A node has become leader.</summary>
/// <param name="Time">The time.</param>
/// <param name="Node">The node.</param>
/// <param name="Decided">The highest index that any node had decided by then.</param>
public readonly record struct Election(TimeSpan Time, NodeId Node, long Decided);
