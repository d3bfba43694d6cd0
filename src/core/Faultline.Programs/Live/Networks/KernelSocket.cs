using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Live.Networks;

/// <summary>A TCP socket as the real kernel lists it (<c>proc_net(5)</c>).</summary>
/// <param name="Port">Its own port.</param>
/// <param name="PeerPort">The port of the other end.</param>
/// <param name="State">Its state.</param>
/// <param name="Inode">The number of its file; 0 if no program has it open.</param>
internal sealed record KernelSocket(int Port, int PeerPort, TcpState State, ulong Inode)
{
    /// <summary>The timers for sending again, and for keep-alive.</summary>
    public const int Retransmission = 1, KeepAlive = 2;

    /// <summary>Gets whether only its own host reaches it.</summary>
    public bool IsLocal { get; private init; }

    /// <summary>Gets whether bytes have arrived that nobody has read.</summary>
    public bool HasUnread { get; private init; }

    /// <summary>Gets which timer is set, and when it is due.</summary>
    public (int Kind, TimeSpan In) Timer { get; private init; }

    /// <summary>Reads the sockets of a host.</summary>
    public static List<KernelSocket> AllOf(ProgramHost host) =>
    [
        .. ((string[])["net/tcp", "net/tcp6"]).Select(host.Sandbox.Keeper.Process.ProcessFile).Where(File.Exists)
            .SelectMany(static file => File.ReadAllLines(file).Skip(1)).Select(Parse),
    ];

    /// <summary>Gets whether it is the socket of an end.</summary>
    public bool Is(IConnectionEnd end) => (end.Key.Local.Port, end.Key.Remote.Port) == (Port, PeerPort);

    private static KernelSocket Parse(string line)
    {
        var words = line.Split([' ', ':'], StringSplitOptions.RemoveEmptyEntries);
        int Hex(int place) => Convert.ToInt32(words[place], 16);
        return new KernelSocket(Hex(2), Hex(4), (TcpState)Hex(5), Convert.ToUInt64(words[13], 10))
        {
            // Each four bytes of an address are backwards.
            IsLocal = words[1] is "00000000000000000000000001000000" or [.., '7', 'F'],
            HasUnread = Hex(7) > 0,
            Timer = (Hex(8), TimeSpan.FromMilliseconds(10L * Hex(9))),
        };
    }
}
