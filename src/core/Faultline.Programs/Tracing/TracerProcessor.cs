namespace Faultline.Programs.Tracing;

/// <summary>
/// The processor on which a tracer and its programs take turns. Between two processors each turn takes several times as long.
/// </summary>
internal static unsafe class TracerProcessor
{
    private const int MaskWords = 16;
    private const int WordBits = 64;

    private static readonly Lock Gate = new();
    private static readonly List<(Thread Tracer, int Processor)> Kept = [];

    /// <summary>Keeps this thread, and the programs that it starts, on one processor. Runs at the same time get different ones.</summary>
    /// <remarks>Not for the main thread: .NET gives its processors to every new thread, such as the compiler's.</remarks>
    public static void KeepOne()
    {
        var all = new ulong[MaskWords];
        fixed (ulong* mask = all)
            if (Libc.GetProcessors(0, MaskWords * sizeof(ulong), mask) < 0)
                return;
        var allowed = new List<int>();
        for (var processor = 0; processor < MaskWords * WordBits; processor++)
            if ((all[processor / WordBits] & (1UL << (processor % WordBits))) != 0)
                allowed.Add(processor);
        if (allowed.Count < 2) return;
        var chosen = Choose(allowed);
        var one = new ulong[MaskWords];
        one[chosen / WordBits] = 1UL << (chosen % WordBits);
        fixed (ulong* mask = one) _ = Libc.SetProcessors(0, MaskWords * sizeof(ulong), mask);
    }

    /// <summary>Takes the processor with the fewest tracers. It begins with its own, which the kernel found least busy.</summary>
    private static int Choose(List<int> allowed)
    {
        lock (Gate)
        {
            Kept.RemoveAll(static kept => !kept.Tracer.IsAlive);
            var first = Math.Max(0, allowed.IndexOf(Thread.GetCurrentProcessorId()));
            var chosen = allowed[first..].Concat(allowed[..first]).MinBy(static one => Kept.Count(kept => kept.Processor == one));
            Kept.Add((Thread.CurrentThread, chosen));
            return chosen;
        }
    }
}
