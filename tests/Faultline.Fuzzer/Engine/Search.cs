using System.Text.Json;
using Faultline.Model.Randomness;

namespace Faultline.Fuzzer.Engine;

/// <summary>Tries inputs on one target, and builds on those that take new branches.</summary>
/// <param name="name">The name of the target.</param>
/// <param name="target">The target.</param>
/// <param name="corpus">An empty corpus.</param>
/// <param name="folder">Where the findings go.</param>
internal sealed class Search(string name, Target target, Corpus corpus, string folder) : IDisposable
{
    /// <summary>No input has more than 2 MB, so one that takes longer has met a loop.</summary>
    private static readonly TimeSpan Hang = TimeSpan.FromMinutes(1);

    private const long MaxAllocation = 512 << 20;

    private readonly List<(int Branch, int Count)> _hits = [];
    private readonly TimeSpan _begun = Environment.CpuUsage.TotalTime;
    private Packet[] _present = [];
    private Mutator? _mutator;
    private Timer? _watch;

    public long Inputs { get; private set; }

    /// <summary>The processor time since the search began.</summary>
    public TimeSpan Time => Environment.CpuUsage.TotalTime - _begun;

    /// <summary>The number of inputs and the time at which the last new branch was reached.</summary>
    public (long Inputs, TimeSpan Time) LastNews { get; private set; }

    /// <summary>The place of each different failure.</summary>
    public HashSet<string> Findings { get; } = [];

    /// <summary>Tries the samples, and the inputs of an earlier search.</summary>
    public void Begin(Packet[][] earlier)
    {
        var watched = -1L;
        _watch = new Timer(_ => watched = Watch(watched), null, Hang, Hang);
        Packet[][] samples = [.. target.Samples];
        _mutator = new Mutator(Prng.Stream((ulong)earlier.Length, name), corpus, samples, target.MaxPackets);

        // The samples were recorded from the same code.
        Hits.Take(_hits);
        foreach (var input in samples.Concat(earlier)) Try(input);
    }

    /// <summary>Tries new inputs.</summary>
    public void Continue(int inputs)
    {
        for (var i = 0; i < inputs; i++) Try(_mutator!.Next());
    }

    public void Dispose() => _watch?.Dispose();

    private void Try(Packet[] input)
    {
        (_present, Inputs) = (input, Inputs + 1);
        var (reached, allocated) = (corpus.Progress, GC.GetTotalAllocatedBytes());
        try
        {
            target.Run(input);
            if (GC.GetTotalAllocatedBytes() - allocated > MaxAllocation) throw new InsufficientMemoryException($"the input took more than {MaxAllocation >> 20} MB");
            Hits.Take(_hits);
            corpus.Offer(input, _hits);
        }
        catch (Exception error)
        {
            Hits.Take(_hits);
            var place = error.StackTrace!.Split('\n').Where(static line => line.Contains("Faultline.", StringComparison.Ordinal)).Take(2);
            if (Findings.Add(error.GetType().Name + string.Concat(place))) Report(error.ToString());
        }

        if (corpus.Progress > reached) LastNews = (Inputs, Time);
    }

    private long Watch(long before)
    {
        if (Inputs != before) return Inputs;
        Report($"no end after {Hang.TotalSeconds} s");
        Environment.Exit(1);
        return before;
    }

    private void Report(string what)
    {
        var path = Path.Combine(folder, $"{name}.finding-{Inputs}.json");
        File.WriteAllText(path, JsonSerializer.Serialize(new[] { _present }));
        Console.Error.WriteLine($"FOUND with {path}: {what}");
    }
}
