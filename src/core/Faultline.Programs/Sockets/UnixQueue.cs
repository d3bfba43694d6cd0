namespace Faultline.Programs.Sockets;

/// <summary>What has been sent to a Unix socket and not read, write by write.</summary>
internal sealed class UnixQueue
{
    private readonly Queue<UnixMessage> _messages = [];

    public int Count => _messages.Count;

    /// <summary>Gets the number of unread bytes.</summary>
    public int Available { get; private set; }

    /// <summary>Gets the oldest write; null if all is read.</summary>
    public UnixMessage? First => _messages.TryPeek(out var first) ? first : null;

    public void Add(UnixMessage message)
    {
        _messages.Enqueue(message);
        Available += message.Rest.Length;
        message.Sender.Charge(message.Cost);
    }

    /// <summary>Gets the next bytes of a stream. They end with a write that has passed descriptors.</summary>
    /// <param name="most">The maximum number of bytes.</param>
    /// <param name="isOfOneSender">Whether they end before a write with other credentials.</param>
    public (byte[] Bytes, PassedFiles? Files) Peek(long most, bool isOfOneSender)
    {
        var (bytes, count, files) = (new byte[Math.Min(most, Available)], 0, default(PassedFiles));
        foreach (var message in _messages)
        {
            if (isOfOneSender && message.Credentials != First!.Credentials) break;
            var part = message.Rest.Span[..Math.Min(message.Rest.Length, bytes.Length - count)];
            part.CopyTo(bytes.AsSpan(count));
            (count, files) = (count + part.Length, message.Files);
            if (count == bytes.Length || files is not null) break;
        }

        return (count == bytes.Length ? bytes : bytes[..count], files);
    }

    /// <summary>Removes bytes, and at least an empty write. Passed files go with the first byte of theirs.</summary>
    public void Remove(int count)
    {
        do
        {
            var message = _messages.Peek();
            var (taken, files) = (Math.Min(count, message.Rest.Length), message.Files);
            (message.Rest, message.Files) = (message.Rest[taken..], null);
            (Available, count) = (Available - taken, count - taken);
            if (message.Rest.IsEmpty) _messages.Dequeue().Sender.Charge(-message.Cost);
            files?.Release();
        }
        while (count > 0);
    }

    public void Clear()
    {
        while (First is { } unread) Remove(unread.Rest.Length);
    }
}

/// <summary>One write to a Unix socket.</summary>
/// <param name="sender">The socket of whose buffer it takes a part until it is read.</param>
/// <param name="bytes">Its bytes.</param>
internal sealed class UnixMessage(UnixSocket sender, byte[] bytes)
{
    public UnixSocket Sender { get; } = sender;

    public int Cost { get; } = MessageSocket.CostOf(bytes.Length);

    /// <summary>Gets the date at which it was sent.</summary>
    public long Date { get; init; }

    public Credentials Credentials { get; init; }

    /// <summary>Gets or sets the unread bytes.</summary>
    public ReadOnlyMemory<byte> Rest { get; set; } = bytes;

    /// <summary>Gets or sets the descriptors that it passes; null for none.</summary>
    public PassedFiles? Files { get; set; }
}
