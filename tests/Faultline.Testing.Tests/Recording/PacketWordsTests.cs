using System.Text;
using Faultline.Simulation.Transport;
using Faultline.Testing.Recording;

namespace Faultline.Testing.Tests.Recording;

public sealed class PacketWordsTests
{
    [Theory]
    [InlineData("GET /visits?of=me HTTP/1.1\r\nHost: counter\r\n\r\n", "GET /visits?of=me")]
    [InlineData("POST /a/rather/long/path/to/somewhere HTTP/1.1\r\n\r\n", "POST /a/rather/long/path/to/som…")]
    [InlineData("HTTP/1.1 503 Service Unavailable\r\n\r\n", "503 Service Unavailable")]
    [InlineData("HTTP/1.1\r\n", "HTTP/1.1")]
    [InlineData("hello\r\n", "7 bytes")]
    [InlineData("hello", "5 bytes")]
    [InlineData("", "0 bytes")]
    public void A_packet_is_called_by_its_first_line_where_that_is_of_HTTP(string text, string name) =>
        Assert.Equal(name, PacketWords.NameOf(new Datagram(1, 2, Encoding.ASCII.GetBytes(text))));

    [Theory]
    [InlineData("0000040800000000000000ffff", "window")]
    [InlineData("000001010400000001820000030001000000016f6e65", "headers, data")]
    [InlineData("000001010400000001820000030001000000016f6e", "21 bytes")]
    [InlineData("000001210400000001ff", "10 bytes")]
    public void Frames_of_HTTP_2_are_named_where_they_are_whole(string bytes, string name) =>
        Assert.Equal(name, PacketWords.NameOf(new Datagram(1, 2, Convert.FromHexString(bytes))));

    [Fact]
    public void A_segment_that_carries_nothing_is_called_by_what_it_is_for() =>
        Assert.Equal("open", PacketWords.NameOf(new Segment(1, 2, 3, SegmentKind.Open, 0, 0, 0, default)));
}
