using Faultline.Programs.Http;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Outside;

/// <summary>A connection that one of Faultline's own servers has accepted.</summary>
internal abstract class ServedConnection(Channel channel)
{
    public Channel Channel => channel;

    public bool IsClosed { get; private set; }

    /// <summary>Gets or sets whether it closes as soon as it has sent everything.</summary>
    protected bool IsEnding { get; set; }

    /// <summary>Receives, responds and sends what it can.</summary>
    public void Proceed()
    {
        if (IsClosed) return;
        TcpError error;
        while ((error = channel.Read(out var data)) == TcpError.None && data.Length > 0) Take(data);
        BeforeSending();
        channel.Flush();
        IsEnding |= error == TcpError.None;
        var hasFailed = error is not (TcpError.None or TcpError.EAGAIN);
        if (hasFailed || (IsEnding && channel.Sent == channel.Written)) Close();
    }

    public void Close()
    {
        if (IsClosed) return;
        IsClosed = true;
        channel.Close();
    }

    protected abstract void Take(ReadOnlySpan<byte> data);

    protected virtual void BeforeSending()
    {
    }
}
