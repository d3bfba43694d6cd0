using System.Buffers.Binary;
using System.Buffers.Text;

namespace Faultline.Internet.Gossip.Wire;

/// <summary>The names and addresses of members on the wire. Nodes have their own names and loopback addresses.</summary>
internal class MemberNames
{
    /// <summary>The port that programs of this protocol use.</summary>
    public const int DefaultPort = 7946;

    /// <summary>The greatest number of a node that has an address of its own.</summary>
    public const int MaxNumber = ushort.MaxValue;

    /// <summary>The most bytes of a name.</summary>
    public const int MaxName = 128;

    private const uint FirstAddress = 0x7F01_0000;

    /// <summary>
    /// The protocol versions of our nodes, as Serf tells them: lowest, highest and current, of the membership protocol and of the
    /// protocol on top of it.
    /// </summary>
    public static ReadOnlySpan<byte> OwnVersions => [1, 5, 2, 2, 5, 4];

    /// <summary>The names in a simulation, in which there are no other programs.</summary>
    public static MemberNames OfNodes { get; } = new();

    /// <summary>Whether a member is one of our nodes, and no other program.</summary>
    public static bool IsOurs(NodeId member) => member.Number <= MaxNumber;

    /// <summary>The IPv4 address of a node.</summary>
    public static uint NodeAddress(NodeId node) => FirstAddress | (uint)node.Number;

    /// <summary>Writes the name of a member.</summary>
    /// <returns>Its length.</returns>
    public virtual int Write(NodeId member, Span<byte> name)
    {
        name[0] = (byte)'n';
        Utf8Formatter.TryFormat(member.Number, name[1..], out var digits);
        return digits + 1;
    }

    public virtual (uint Address, int Port) AddressOf(NodeId member) => (NodeAddress(member), DefaultPort);

    /// <summary>The protocol versions of a member. One that hears others about itself contradicts.</summary>
    public virtual ReadOnlySpan<byte> VersionsOf(NodeId member) => OwnVersions;

    /// <summary>The member with a name; none if it is unknown.</summary>
    public virtual NodeId Find(ReadOnlySpan<byte> name) =>
        name.Length > 1 && name[0] == (byte)'n' && name[1] != (byte)'0' && Utf8Parser.TryParse(name[1..], out int number, out var used)
            && used == name.Length - 1 && number is > 0 and <= MaxNumber
            ? NodeId.Node(number)
            : default;

    /// <summary>The member that is introduced by name and address; none if it cannot be reached.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="address">Its IPv4 address.</param>
    /// <param name="port">Its port.</param>
    /// <param name="versions">Its protocol versions; empty if they are not told.</param>
    public virtual NodeId Register(ReadOnlySpan<byte> name, ReadOnlySpan<byte> address, uint port, ReadOnlySpan<byte> versions) =>
        Find(name);

    /// <summary>An IPv4 address as a number; 0 if it is none.</summary>
    protected static uint NumberOf(ReadOnlySpan<byte> address) =>
        address.Length == sizeof(uint) ? BinaryPrimitives.ReadUInt32BigEndian(address) : 0;
}
