using Faultline.Simulation.Transport;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>The options of a socket that change what TCP does.</summary>
internal enum TcpOption
{
    ReusePort,
    KeepAlive,
    KeepIdle,
    KeepInterval,
    KeepCount,
    UserTimeout,
    NoDelay,
    SendBuffer,
    ReceiveBuffer,
}

/// <summary>Finds the options of TCP by the numbers of .NET and by those of Linux, and applies them.</summary>
internal static class TcpOptionCalls
{
    private const int SocketLevel = 0xFFFF, RawSocketLevel = 1, TcpLevel = 6;

    /// <summary>
    /// Each option with its level and name for <c>SetSocketOption</c>, its name on Linux, and its default.
    /// </summary>
    private static readonly (TcpOption Option, int Level, int Name, int RawName, int Default)[] All =
    [
        (TcpOption.ReusePort, SocketLevel, 4, 15, 0),
        (TcpOption.KeepAlive, SocketLevel, 8, 9, 0),
        (TcpOption.SendBuffer, SocketLevel, 0x1001, 7, 65_536),
        (TcpOption.ReceiveBuffer, SocketLevel, 0x1002, 8, 65_536),
        (TcpOption.NoDelay, TcpLevel, 1, 1, 0),
        (TcpOption.KeepIdle, TcpLevel, 3, 4, 7200),
        (TcpOption.KeepInterval, TcpLevel, 17, 5, 75),
        (TcpOption.KeepCount, TcpLevel, 16, 6, 9),
        (TcpOption.UserTimeout, TcpLevel, -1, 18, 0),
    ];

    /// <summary>Finds an option.</summary>
    /// <returns>It, the key of its value whichever numbers name it, and its default; null for other options.</returns>
    public static (TcpOption Option, (int, int) Key, int Default)? Find(int level, int name, bool isRaw)
    {
        if (isRaw && level == RawSocketLevel) level = SocketLevel;
        foreach (var one in All)
            if (one.Level == level && (isRaw ? one.RawName : one.Name) == name)
                return (one.Option, (-1, (int)one.Option), one.Default);
        return null;
    }

    public static void Apply(TcpOptions tcp, TcpOption option, int value)
    {
        switch (option)
        {
            case TcpOption.ReusePort: tcp.ReusesPort = value != 0; break;
            case TcpOption.KeepAlive: tcp.KeepsAlive = value != 0; break;
            case TcpOption.KeepIdle: tcp.KeepIdle = TimeSpan.FromSeconds(value); break;
            case TcpOption.KeepInterval: tcp.KeepInterval = TimeSpan.FromSeconds(value); break;
            case TcpOption.KeepCount: tcp.KeepCount = value; break;
            case TcpOption.UserTimeout: tcp.UserTimeout = TimeSpan.FromMilliseconds(Math.Max(0, value)); break;
            case TcpOption.NoDelay: tcp.NoDelay = value != 0; break;
            case TcpOption.SendBuffer: tcp.SendBuffer = TcpOptions.SendBufferFor(value); break;
            case TcpOption.ReceiveBuffer: tcp.ReceiveBuffer = TcpOptions.ReceiveBufferFor(value) / 2; break;
        }
    }
}
