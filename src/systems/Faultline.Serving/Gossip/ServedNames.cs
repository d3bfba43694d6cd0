using System.Buffers.Binary;
using System.Net;
using System.Text;
using Faultline.Internet.Gossip.Wire;

namespace Faultline.Serving.Gossip;

/// <summary>The names and addresses of our own nodes, and of other programs that join them. All nodes share it, from any thread.</summary>
internal sealed class ServedNames(int nodes, int port) : MemberNames
{
    private const int MaxPrograms = 10_000;

    private readonly Lock _lock = new();

    /// <summary>Programs that were introduced by name.</summary>
    private readonly RecentPrograms _members = new(MaxNumber + 1, MaxPrograms);

    /// <summary>All other senders. Each comparison comes from a new port, so they must not take the places of members.</summary>
    private readonly RecentPrograms _callers = new(MaxNumber + 1 + MaxPrograms, MaxPrograms);

    private readonly Dictionary<string, NodeId> _byName = new(StringComparer.Ordinal);

    /// <summary>Room for a message. Other programs have longer names than our nodes, and a claim can have two.</summary>
    public static byte[] BufferFor(GossipMessage message) => new byte[message.MaxLength + (2 * MaxName * (1 + message.Claims.Length))];

    public override int Write(NodeId member, Span<byte> name)
    {
        if (IsOurs(member)) return base.Write(member, name);
        lock (_lock) return Encoding.Latin1.GetBytes(ProgramOf(member).Name, name);
    }

    public override (uint Address, int Port) AddressOf(NodeId member)
    {
        if (IsOurs(member)) return (NodeAddress(member), port);
        lock (_lock)
        {
            var program = ProgramOf(member);
            return (program.Address, program.Port);
        }
    }

    public override ReadOnlySpan<byte> VersionsOf(NodeId member)
    {
        if (IsOurs(member)) return OwnVersions;
        lock (_lock) return ProgramOf(member).Versions;
    }

    public override NodeId Find(ReadOnlySpan<byte> name)
    {
        if (base.Find(name) is { IsNone: false } node && node.Number <= nodes) return node;
        lock (_lock) return _byName.GetValueOrDefault(Encoding.Latin1.GetString(name));
    }

    public override NodeId Register(ReadOnlySpan<byte> name, ReadOnlySpan<byte> address, uint port, ReadOnlySpan<byte> versions)
    {
        if (Find(name) is { IsNone: false } node && IsOurs(node)) return node;
        if (name.IsEmpty || name.Length > MaxName || port is 0 or > ushort.MaxValue || NumberOf(address) is not (> 0 and var number))
            return default;
        lock (_lock)
        {
            OtherProgram? former = null;
            var program = _members.Find(number, (int)port) ?? _members.Add(number, (int)port, out former);
            Forget(former ?? program);
            program.Name = Encoding.Latin1.GetString(name);
            if (versions.Length == OwnVersions.Length) program.Versions = versions.ToArray();
            return _byName[program.Name] = program.Id;
        }
    }

    /// <summary>The sender at an address.</summary>
    public NodeId At(IPEndPoint from)
    {
        var address = BinaryPrimitives.ReadUInt32BigEndian(from.Address.GetAddressBytes());
        var number = (long)address - NodeAddress(default);
        if (number > 0 && number <= nodes) return NodeId.Node((int)number);
        lock (_lock)
            return (_members.Find(address, from.Port) ?? _callers.Find(address, from.Port) ?? _callers.Add(address, from.Port, out _)).Id;
    }

    private OtherProgram ProgramOf(NodeId member) => (_members.Has(member) ? _members : _callers)[member];

    /// <summary>Forgets the name of a program that gets another one. It may have gone to another program meanwhile.</summary>
    private void Forget(OtherProgram program)
    {
        if (_byName.GetValueOrDefault(program.Name) == program.Id) _byName.Remove(program.Name);
    }
}
