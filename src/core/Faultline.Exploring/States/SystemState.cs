namespace Faultline.Exploring.States;

/// <summary>A state of the whole system as a list of numbers, which a queue keeps and the explorer reads.</summary>
/// <remarks>
/// First the state of each host, then the past of the clients, the time, the crashes, duplicates and timers that are still allowed, and at
/// last the packets in flight in the order of their numbers.
/// </remarks>
internal readonly ref struct SystemState(ReadOnlySpan<int> numbers, int hosts)
{
    /// <summary>The number of numbers besides hosts and packets.</summary>
    public const int Others = 5;

    public ReadOnlySpan<int> Numbers { get; } = numbers;

    public ReadOnlySpan<int> Hosts => Numbers[..hosts];

    public int Past => Numbers[hosts];

    public int Time => Numbers[hosts + 1];

    public int Crashes => Numbers[hosts + 2];

    public int Duplicates => Numbers[hosts + 3];

    public int Timers => Numbers[hosts + 4];

    public ReadOnlySpan<int> Packets => Numbers[(hosts + Others)..];
}
