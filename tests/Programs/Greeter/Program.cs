// A server that takes a minute for each greeting, and three clients.
using System.Net;
using System.Net.Sockets;

using var server = new TcpListener(IPAddress.Loopback, 7000);
server.Start();
await Task.WhenAll(Enumerable.Range(0, 3).SelectMany(_ => (Task[])[Task.Run(GreetAsync), Task.Run(AskAsync)]));

async Task GreetAsync()
{
    using var client = await server.AcceptTcpClientAsync();
    await Task.Delay(TimeSpan.FromMinutes(1));
    await client.GetStream().WriteAsync("hello"u8.ToArray());
}

static async Task AskAsync()
{
    using var client = new TcpClient("127.0.0.1", 7000);
    using var reader = new StreamReader(client.GetStream());
    Console.WriteLine($"{await reader.ReadToEndAsync()} {DateTime.UtcNow:O} {Guid.NewGuid()} {"text".GetHashCode(StringComparison.Ordinal)}");
}
