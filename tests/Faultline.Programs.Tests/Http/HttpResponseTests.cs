using System.Text;
using Faultline.Model.Randomness;
using Faultline.Programs.Http;

namespace Faultline.Programs.Tests.Http;

/// <summary>A response is read alike, however its bytes are cut.</summary>
public sealed class HttpResponseTests
{
    private const string Chunked =
        "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2;x=y\r\n12\r\nA\r\n3456789012\r\n0\r\n\r\n";

    [Theory]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n12 and more", "200 12")]
    [InlineData("HTTP/1.1 200\ncontent-length:0\n\n", "200 ")]
    [InlineData("HTTP/1.0 503 Busy\r\n\r\nuntil the end", "503 until the end")]
    [InlineData("HTTP/1.1 100 Continue\r\nContent-Length: 9\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n", "204 ")]
    [InlineData(Chunked, "200 123456789012")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n12", "unfinished")]
    [InlineData("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n12\r\n", "unfinished")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-", "unfinished")]
    [InlineData("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n12\r\n0\r\n\r\n", "foreign")]
    [InlineData("HTTP/1.1 2000 OK\r\n\r\n", "foreign")]
    [InlineData("-ERR", "foreign")]
    [InlineData("HTTP/1.0 200 OK\r\n\r\nmore than twenty bytes of it", "too long")]
    public void A_body_counts_only_if_it_is_whole(string text, string expected)
    {
        for (var size = 1; size <= text.Length; size++)
            Assert.Equal(expected, Read(Encoding.UTF8.GetBytes(text), size));
    }

    [Fact]
    public void The_response_to_HEAD_has_no_body()
    {
        var response = HttpMessage.ResponseTo("HEAD", maxBody: 9);

        response.Add("HTTP/1.1 302 Found\r\nLocation: http://a:1/b\r\nContent-Length: 5\r\n\r\n"u8);

        Assert.Equal((true, "http://a:1/b"), (response.IsComplete, response["location"]));
    }

    [Fact]
    public void Damaged_responses_are_read_alike_at_once_and_byte_by_byte()
    {
        var random = new Prng(1);
        for (var round = 0; round < 20_000; round++)
        {
            var bytes = Encoding.UTF8.GetBytes(Chunked);
            for (var changes = 1 + random.Below(3); changes > 0; changes--)
                bytes[random.Below(bytes.Length)] = random.Below(2) == 0 ? random.Pick(bytes) : (byte)random.Below(256);
            Assert.Equal(Read(bytes, bytes.Length), Read(bytes, 1));
        }
    }

    private static string Read(byte[] bytes, int size)
    {
        var response = HttpMessage.ResponseTo("GET", maxBody: 20);
        foreach (var part in bytes.Chunk(size)) response.Add(part);
        response.End();
        return response.IsForeign ? "foreign"
            : response.IsTooLong ? "too long"
            : response.IsComplete ? $"{response.Status} {response.Body}"
            : "unfinished";
    }
}
