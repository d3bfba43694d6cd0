namespace Faultline.Systems.Clocks;

/// <summary>A node that trusts its own clock, even if it jumps or drifts.</summary>
internal sealed class FreeNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    protected override ShownTime Now() => new(Oscillator.Host.GetUtcNow() + Oscillator.Error, null);
}
