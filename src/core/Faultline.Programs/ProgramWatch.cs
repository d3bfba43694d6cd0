namespace Faultline.Programs;

/// <summary>How somebody follows a run of programs. It does not change the run.</summary>
public sealed record ProgramWatch
{
    /// <summary>Gets the function that takes a sentence about why virtual time hardly passes; null for none.</summary>
    /// <remarks>It is called on another thread, eight real seconds after that has begun.</remarks>
    public Action<string>? Notice { get; init; }

    /// <summary>Gets the folder for the results of the run, which programs do not see; null for none.</summary>
    /// <remarks>They never see results in their own folder or the present one.</remarks>
    public string? Results { get; init; }

    /// <summary>Gets what takes the packets between hosts; null for nothing.</summary>
    public PacketCapture? Packets { get; init; }

    /// <summary>Gets what takes the points at which faults could strike; null for nothing.</summary>
    public Points.PointSurvey? Survey { get; init; }

    /// <summary>Gets what takes each packet that a host sends, with its time; null for nothing.</summary>
    internal Action<TimeSpan, NodeId, Simulation.Transport.IpPacket>? Sent { get; init; }
}
