using System.IO.Compression;
using Faultline.Programs.BuiltIn;
using Faultline.Programs.Http;

namespace Faultline.Workbench.Tests.Outside;

public sealed class BrowserRuleTests
{
    [Theory]
    [InlineData("POST", 302, "list", "GET http://a/shop/list Authorization Cookie")]
    [InlineData("PUT", 303, "/", "GET http://a/ Authorization Cookie")]
    [InlineData("PUT", 302, "/", "PUT http://a/ Authorization Cookie Content-Type body")]
    [InlineData("POST", 308, "https://a/", "POST https://a/ Authorization Cookie Content-Type body")]
    [InlineData("POST", 307, "//b/x", "POST http://b/x Content-Type body")]
    [InlineData("POST", 302, "http://a:81/", "GET http://a:81/")]
    [InlineData("POST", 201, "/", "")]
    [InlineData("GET", 302, "file:///etc/passwd", "")]
    public void A_redirect_keeps_credentials_only_on_its_server(string method, int status, string place, string wanted)
    {
        var request = new HttpRequest(method, HttpRequest.UrlOf("http://me:pw@a/shop/new")!)
        {
            Headers = [("Cookie", "a=1"), ("Content-Type", "text/plain")],
            Body = "body",
        };

        var next = Redirects.Next(request, Wire.Response(status, $"Location: {place}"));

        var headers = string.Join(' ', next?.Headers.Select(static header => header.Name) ?? []);
        Assert.Equal(wanted, $"{next?.Method} {next?.Url.OriginalString} {headers} {next?.Body}".Trim());
    }

    [Theory]
    [InlineData("a=1; Path=/|b=2", "http://www.a.test/shop/x", "b=2; a=1")]
    [InlineData("a=1|a=2", "http://www.a.test:81/shop", "a=2")]
    [InlineData("a=1", "http://www.a.test/shops", null)]
    [InlineData("a=1|b=2; domain=.a.test", "http://api.a.test/shop", "b=2")]
    [InlineData("a=1; Domain=b.test", "http://b.test/shop", null)]
    [InlineData("a=1; Secure", "http://www.a.test/shop", null)]
    [InlineData("a=1|a=; Max-Age=0", "http://www.a.test/shop", null)]
    [InlineData("a=1|a=; Expires=Thu, 01-Jan-70 00:00:01 GMT", "http://www.a.test/shop", null)]
    [InlineData("a=1; Expires=Fri, 02 Jan 2026 00:00:00 GMT", "http://www.a.test/shop", "a=1")]
    public void Cookies_follow_their_attributes(string cookies, string url, string? wanted)
    {
        var jar = new CookieJar();

        foreach (var cookie in cookies.Split('|'))
            jar.Take(new Uri("https://www.a.test/shop/login"), Wire.Response(200, $"Set-Cookie: {cookie}"));

        Assert.Equal(wanted, jar.HeaderFor(HttpRequest.UrlOf(url)!));
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    [InlineData("br")]
    public void A_body_is_decompressed_up_to_its_limit(string coding)
    {
        var header = $"Content-Encoding: {coding}";
        var large = Compress(coding, new byte[50_000]);

        Assert.Equal("orders", Wire.Response(200, header, Compress(coding, "orders"u8)).Body);
        Assert.True(Wire.Response(200, header, large).IsTooLong);
        Assert.All(
            Wire.Mutations(large, 500), body => Assert.True(Wire.Response(200, header, body).Body.Length < 1002));
    }

    [Fact]
    public void No_response_adds_a_line_to_the_next_request()
    {
        const string headers =
            "Location: http://a:80/b?c#d\nSet-Cookie: a=\r1; Path=/; Expires=Thu, 01 Jan 2070 0:00:01";
        var request = new HttpRequest("GET", HttpRequest.UrlOf("http://a")!);
        foreach (var response in Wire.Mutations(headers, 3000).Select(static text => Wire.Response(302, text)))
        {
            var jar = new CookieJar();
            jar.Take(request.Url, response);
            var next = Redirects.Next(request, response) ?? request;

            Assert.DoesNotMatch("[\r\n]", next.Target + jar.HeaderFor(next.Url));
        }
    }

    [Theory]
    [InlineData("""{"error":null,"saved":true}""", false)]
    [InlineData("{\n  \"error\": false\n}", false)]
    [InlineData("""{"error":"null"}""", true)]
    [InlineData("""{"error":{"code":0}}""", true)]
    public void An_empty_error_field_is_no_error(string body, bool isError) =>
        Assert.Equal(isError, AnswerRule.IsError(body));

    private static byte[] Compress(string coding, ReadOnlySpan<byte> content)
    {
        var packed = new MemoryStream();
        Stream encoder = coding switch
        {
            "gzip" => new GZipStream(packed, CompressionMode.Compress),
            "br" => new BrotliStream(packed, CompressionMode.Compress),
            _ => new ZLibStream(packed, CompressionMode.Compress),
        };
        using (encoder) encoder.Write(content);
        return packed.ToArray();
    }
}
