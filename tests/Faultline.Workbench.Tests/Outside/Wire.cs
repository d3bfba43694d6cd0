using System.Text;
using Faultline.Model.Randomness;
using Faultline.Programs.Http;

namespace Faultline.Workbench.Tests.Outside;

/// <summary>Makes messages of HTTP from their texts.</summary>
internal static class Wire
{
    public static HttpMessage Response(int status, string headers, params byte[] body)
    {
        var response = HttpMessage.ResponseTo("GET", maxBody: 1000);
        response.Add([.. Encoding.UTF8.GetBytes($"HTTP/1.1 {status} X\n{headers}\n\n"), .. body]);
        response.End();
        return response;
    }

    public static HttpMessage Request(string line, string header = "Accept: */*", string body = "")
    {
        var request = HttpMessage.Request(maxBody: 1000);
        request.Add(Encoding.UTF8.GetBytes($"{line} HTTP/1.1\n{header}\nContent-Length: {body.Length}\n\n{body}"));
        return request;
    }

    /// <summary>Gets copies of some bytes, in each of which a part is replaced by another part or a byte.</summary>
    public static IEnumerable<byte[]> Mutations(byte[] bytes, int count)
    {
        var random = new Prng(1);
        for (var i = 0; i < count; i++)
        {
            var place = random.Below(bytes.Length);
            var other = i % 3 == 0 ? [(byte)random.Below(256)] : bytes.Skip(random.Below(bytes.Length)).Take(i % 9);
            yield return [.. bytes[..place], .. other, .. bytes.Skip(place + random.Below(6))];
        }
    }

    public static IEnumerable<string> Mutations(string text, int count) =>
        Mutations(Encoding.UTF8.GetBytes(text), count).Select(Encoding.UTF8.GetString);
}
