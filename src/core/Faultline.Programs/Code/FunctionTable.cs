using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Faultline.Programs.Machines;
using Faultline.Simulation.Moments;

namespace Faultline.Programs.Code;

/// <summary>The functions that the file of a program or library names, by their places in it.</summary>
internal sealed partial class FunctionTable
{
    /// <summary>Each installed file is read only once.</summary>
    private static readonly ConcurrentDictionary<(ulong Number, long Size, (long, long) Touched), FunctionTable>
        Known = [];

    /// <summary>Go and Rust inline their plain locks, so only basic blocks meet those.</summary>
    private static readonly HashSet<string> OfLocks =
    [
        "pthread_mutex_lock", "pthread_mutex_trylock", "pthread_rwlock_rdlock", "pthread_rwlock_wrlock",
        "pthread_spin_lock", "pthread_cond_wait", "pthread_cond_timedwait", "pthread_cond_clockwait", "sem_wait",
        "mtx_lock", "sync.(*Mutex).Lock", "sync.(*RWMutex).Lock", "sync.(*RWMutex).RLock", "sync.(*Cond).Wait",
        "runtime.chansend", "runtime.chanrecv", "runtime.selectgo",
    ];

    /// <summary>Several names can lead to the same code.</summary>
    private readonly Dictionary<long, string[]> _names;
    private readonly Dictionary<long, long> _lengths = [];

    /// <summary>Reads the table of a file.</summary>
    /// <param name="file">The file; null for one that cannot be read.</param>
    public FunctionTable(CodeLayout? file)
    {
        List<(long Address, string Name)> go = file is { IsGo: true } ? GoFunctions.Read(file) : [];
        var ofGo = go.Select(static one => one.Address).ToHashSet();
        var others = (file?.Functions() ?? []).Where(one => !ofGo.Contains(one.Address))
            .Select(static one => (one.Address, Name: SymbolNames.Of(one.Symbol) ?? "", one.Length));
        (long? Place, string Name, bool IsOwn, long Length)[] all =
        [
            .. go.Select((one, i) => (file!.PlaceOfCode(one.Address), one.Name, !OfGo.IsMatch(one.Name),
                i + 1 < go.Count ? go[i + 1].Address - one.Address : 0)),
            .. others.Select(one =>
                (file!.PlaceOfCode(one.Address), one.Name, !OfLanguage.IsMatch(one.Name), one.Length)),
        ];
        var named = all.Where(static one => one is { Place: not null, Name.Length: > 0 }).ToList();
        _names = named.GroupBy(static one => one.Place!.Value, static one => one.Name)
            .ToDictionary(static same => same.Key, static same => same.Distinct().ToArray());
        foreach (var one in named) _lengths.TryAdd(one.Place!.Value, one.Length);
        Own = [.. named.Where(static one => one.IsOwn).Select(static one => one.Place!.Value).Distinct()];
        Locks = [.. named.Where(static one => OfLocks.Contains(one.Name)).Select(static one => one.Place!.Value)];
    }

    /// <summary>Gets the places of the functions with which threads lock, wait and signal.</summary>
    public IReadOnlyList<long> Locks { get; }

    /// <summary>Gets the places of the functions that are no part of the runtime or the standard library.</summary>
    public IReadOnlyList<long> Own { get; }

    /// <summary>Gets all names.</summary>
    public IEnumerable<string> Names => _names.Values.SelectMany(static names => names);

    /// <summary>Gets the table of a file of a host.</summary>
    /// <param name="host">The host.</param>
    /// <param name="path">The file, as the kernel names it to the tracer.</param>
    public static FunctionTable Of(ProgramHost host, string path)
    {
        FunctionTable? table = null;

        // What a run has created can change without a trace, through a memory map.
        CodeLayout.Use(host, path, (file, state) => table = state.Touched.Seconds < host.Machine.RealStart
            ? Known.GetOrAdd((state.Number, state.Size, state.Touched), _ => new(file))
            : new(file));
        return table ?? new FunctionTable(null);
    }

    /// <summary>Gets whether a function in Go belongs to the runtime or the standard library.</summary>
    public static bool IsOfGo(string function) => OfGo.IsMatch(function);

    /// <summary>Gets the names of the function that begins at a place; none if none does.</summary>
    public string[] NamesAt(long place) => _names.GetValueOrDefault(place) ?? [];

    /// <summary>Gets the number of bytes of the function that begins at a place; 0 if that is unknown.</summary>
    public long LengthAt(long place) => _lengths.GetValueOrDefault(place);

    /// <summary>Gets the places of the functions that a name means.</summary>
    public IEnumerable<long> Find(string name) => _names
        .Where(one => Array.Exists(one.Value, function => ProgramPoint.IsFunction(name, function)))
        .Select(static one => one.Key);

    /// <summary>Go's own packages, its functions in assembler, and those that its compiler adds.</summary>
    [GeneratedRegex(@"^[^.]*$|^(go|type):|^go\.(?![^/(]*\.[a-z]+/)|^(archive|bufio|bytes|cmp|compress|container|context"
        + "|crypto|database|encoding|errors|expvar|flag|fmt|hash|html|internal|io|iter|log|maps|math|mime|net|os|path"
        + "|reflect|regexp|runtime|slices|sort|strconv|strings|sync|syscall|text|time|type|unicode|unique|vendor|weak)"
        + "[./]")]
    private static partial Regex OfGo { get; }

    /// <summary>What C, C++ and Rust bring along, and symbols that nobody could read in a report.</summary>
    [GeneratedRegex(@"^_|^<?&?(std|core|alloc)::")]
    private static partial Regex OfLanguage { get; }
}
