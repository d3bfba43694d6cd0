namespace Faultline.Serving.Arena;

/// <summary>The emulated network conditions between a page and the server.</summary>
/// <param name="Latency">The latency in each direction, in milliseconds.</param>
/// <param name="Jitter">The maximum additional latency, in milliseconds.</param>
/// <param name="Loss">The packet loss, in percent.</param>
/// <param name="Duplication">The packet duplication, in percent.</param>
public sealed record LinkSettings(int Latency, int Jitter, int Loss, int Duplication)
{
    /// <summary>The highest latency that can be set, in milliseconds.</summary>
    public const int MaxLatency = 500;
    /// <summary>The highest jitter that can be set, in milliseconds.</summary>
    public const int MaxJitter = 200;
    /// <summary>The highest loss that can be set, in percent.</summary>
    public const int MaxLoss = 50;
    /// <summary>The highest duplication that can be set, in percent.</summary>
    public const int MaxDuplication = 50;

    /// <summary>The settings, limited to the ranges that the page offers.</summary>
    public LinkSettings Limited() => new(
        Math.Clamp(Latency, 0, MaxLatency), Math.Clamp(Jitter, 0, MaxJitter), Math.Clamp(Loss, 0, MaxLoss),
        Math.Clamp(Duplication, 0, MaxDuplication));
}
