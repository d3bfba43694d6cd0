namespace Faultline.Internet.Offload.Devices;

/// <summary>A recording on its way to a server: some parts are sent before the first is answered, and lost ones are sent again.</summary>
internal sealed class Upload(NodeId server, Clip clip, int partLength)
{
    /// <summary>The maximum number of parts in flight.</summary>
    public const int Window = 4;

    private const int MaxTries = 3;

    private int _taken;
    private int _sent;
    private int _tries;

    public NodeId Server { get; } = server;

    /// <summary>The number of parts sent, including retransmissions.</summary>
    public int Parts { get; private set; }

    /// <summary>Sends parts until the window is full.</summary>
    /// <param name="context">The device.</param>
    /// <param name="left">The time until the deadline.</param>
    public void Send(NodeContext context, TimeSpan left)
    {
        while (Math.Min(_sent + partLength, clip.Sound.Length) is var end && end > _sent && end - _taken <= Window * partLength)
        {
            Send(context, left, clip.Sound[_sent..end]);
            Parts++;
            _sent = end;
        }

        Invariant.Holds(
            _taken <= _sent && _sent - _taken <= Window * partLength,
            $"at most {Window} parts are on their way: from {_taken} to {_sent}, in parts of {partLength}");
    }

    /// <summary>Handles the server's report of the parts that it has, unless the recording has no such place.</summary>
    public void OnTaken(NodeContext context, PartsTaken taken, TimeSpan left)
    {
        if (taken.Next < 0 || taken.Next > clip.Sound.Length) return;
        _tries = 0;
        if (taken.WasAsked) _sent = _taken = taken.Next;
        else _taken = Math.Max(_taken, taken.Next);
        _sent = Math.Max(_sent, _taken);
        Send(context, left);
    }

    /// <summary>Asks the server after a timeout which parts it has, to continue from there.</summary>
    /// <returns>False if there were too many attempts.</returns>
    public bool Ask(NodeContext context, TimeSpan left)
    {
        if (++_tries > MaxTries) return false;
        Send(context, left, []);
        return true;
    }

    private void Send(NodeContext context, TimeSpan left, byte[] part) => context.Send(
        Server, new SoundPart(clip.Number, _sent, clip.Sound.Length, clip.Digest, (int)left.TotalMilliseconds, part));
}

/// <summary>A recording for which a user waits.</summary>
/// <param name="Number">Its number on the device.</param>
/// <param name="Request">The user's request.</param>
/// <param name="Sound">The recorded sound.</param>
/// <param name="Begun">The time at which the user stopped speaking, by the device's clock.</param>
internal sealed record Clip(long Number, long Request, byte[] Sound, long Begun)
{
    public ulong Digest { get; } = Offload.Sound.DigestOf(Sound);
}
