namespace Faultline.Programs.Sockets;

/// <summary>The options that a program has set on a socket, as it reads them back.</summary>
internal sealed class SocketOptions
{
    private Dictionary<(int Level, int Name), byte[]>? _values;

    /// <summary>Gets or sets <c>SO_RCVTIMEO</c> in nanoseconds; 0 for none.</summary>
    public long ReceiveTimeout { get; set; }

    /// <summary>Gets or sets <c>SO_SNDTIMEO</c> in nanoseconds; 0 for none.</summary>
    public long SendTimeout { get; set; }

    /// <summary>Gets or sets <c>SO_RCVLOWAT</c>.</summary>
    public int LowWater { get; set; } = 1;

    /// <summary>Gets or sets the bytes of an option; null if it was never set.</summary>
    public byte[]? this[int level, int name]
    {
        get => _values?.GetValueOrDefault((level, name));
        set => (_values ??= [])[(level, name)] = value!;
    }

    /// <summary>Gets the options of an accepted socket.</summary>
    public SocketOptions Copy() => new()
    {
        _values = _values is null ? null : new(_values),
        ReceiveTimeout = ReceiveTimeout,
        SendTimeout = SendTimeout,
        LowWater = LowWater,
    };
}
