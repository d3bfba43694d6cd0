using System.Net;
using Faultline.Internet.Tests.Serving;
using Faultline.Serving;
using Faultline.Serving.Offload;

namespace Faultline.Internet.Tests.Offload;

/// <summary>The page that takes sound files, without any device behind it.</summary>
[Collection(ConnectionMemoryTests.Collection)]
public sealed class SpeechPageTests
{
    [Fact]
    public async Task Without_memory_a_user_is_asked_to_try_again_later()
    {
        using var page = new SpeechPage(new IPEndPoint(IPAddress.Loopback, 0), []);
        using var http = new HttpClient();
        using var greedy = new ConnectionMemory();
        ConnectionMemoryTests.Exhaust(greedy);

        Assert.Equal((HttpStatusCode.ServiceUnavailable, "too many files are being sent: try again later\n"), await SendAsync(100_000));
        Assert.Equal(HttpStatusCode.BadRequest, (await SendAsync(100)).Status);

        async Task<(HttpStatusCode Status, string Text)> SendAsync(int length)
        {
            var cancellation = TestContext.Current.CancellationToken;
            using var answer = await http.PostAsync(new Uri($"http://{page.Address}"), new ByteArrayContent(new byte[length]), cancellation);
            return (answer.StatusCode, await answer.Content.ReadAsStringAsync(cancellation));
        }
    }
}
