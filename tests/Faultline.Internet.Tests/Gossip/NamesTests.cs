using System.Net;
using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Nodes;
using Faultline.Serving.Gossip;

namespace Faultline.Internet.Tests.Gossip;

/// <summary>Other programs among our own nodes.</summary>
public sealed class NamesTests
{
    private const int Many = 25_000;
    private const string Address = "10.1.2.3";

    private readonly ServedNames _names = new(nodes: 8, port: 7000);

    /// <summary>Each comparison comes from a new port, so in time there are more callers than places.</summary>
    [Fact]
    public void Callers_take_no_places_of_members()
    {
        var first = Register("first", 7946);
        for (var port = 10_000; port < 10_000 + Many; port++) Assert.False(At(port).IsNone);

        var last = Register("last", 7947);

        Assert.Equal((first, last), (_names.Find("first"u8), _names.Find("last"u8)));
        Assert.Equal((first, last), (At(7946), At(7947)));
        Assert.NotEqual(first, last);
    }

    /// <summary>Members that are in use stay.</summary>
    [Fact]
    public void A_new_member_takes_the_place_of_the_one_that_was_used_longest_ago()
    {
        var (old, used) = (Register("old", 1), Register("used", 2));
        for (var port = 3; port < Many; port++)
        {
            Register($"member {port}", port);
            _names.AddressOf(used);
        }

        Assert.Equal((default(NodeId), used), (_names.Find("old"u8), _names.Find("used"u8)));
        Assert.NotEqual(old, At(1));
    }

    [Fact]
    public void A_member_can_change_its_name()
    {
        var member = Register("before", 1);

        Assert.Equal(member, Register("after", 1));

        Assert.Equal((default(NodeId), member), (_names.Find("before"u8), _names.Find("after"u8)));
    }

    /// <summary>A member that hears other versions of itself than its own contradicts, and slows its own probes down.</summary>
    [Fact]
    public void News_of_a_member_has_its_own_versions_and_name()
    {
        byte[] name = [.. Enumerable.Repeat((byte)0xFF, MemberNames.MaxName)], versions = [1, 5, 4, 2, 5, 5];
        var member = _names.Register(name, IPAddress.Parse(Address).GetAddressBytes(), 7946, versions);
        var news = new Sync(SyncStep.Answer, 0) { Claims = [new Claim(member, MemberState.Alive, 1, member, "note")] };
        var buffer = new byte[1000];

        var length = GossipWire.WriteForOthers(news, buffer, _names);

        byte[] expected = [0xA3, .. "Vsn"u8, 0xA6, .. versions];
        Assert.True(buffer.AsSpan(0, length).IndexOf(expected) > 0);
        Assert.True(buffer.AsSpan(0, length).IndexOf(name) > 0);
        Assert.Equal(MemberNames.OwnVersions, _names.VersionsOf(NodeId.Node(1)));
    }

    private NodeId Register(string name, int port) =>
        _names.Register(System.Text.Encoding.ASCII.GetBytes(name), IPAddress.Parse(Address).GetAddressBytes(), (uint)port, default);

    private NodeId At(int port) => _names.At(new IPEndPoint(IPAddress.Parse(Address), port));
}
