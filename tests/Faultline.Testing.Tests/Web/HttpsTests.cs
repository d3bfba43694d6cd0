using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Configuration;

namespace Faultline.Testing.Tests.Web;

/// <summary>TLS is real, over simulated streams and with the seed's random numbers: two processes exchange the same bytes.</summary>
[Slow]
public sealed class HttpsTests
{
    [Fact]
    public Task An_application_that_redirects_to_https() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                builder.Services.AddHttpsRedirection(static options => options.HttpsPort = 443);
                var app = builder.Build();
                app.UseHttpsRedirection();
                app.MapGet("/", static (HttpContext context) => $"{context.Request.Scheme} {context.Request.Protocol}");
                return app;
            });
            var client = simulation.AddClient();
            var second = client.CreateHttpClient();
            second.DefaultRequestVersion = HttpVersion.Version20;

            Assert.Equal("https HTTP/1.1", await client.CreateHttpClient().GetStringAsync("http://api/"));
            Assert.Equal("https HTTP/2", await second.GetStringAsync("https://api/"));

            // A client that is unaware of the simulation trusts its hosts as well.
            using var plain = new HttpClient();
            Assert.Equal("https HTTP/1.1", await plain.GetStringAsync("https://api/"));
        },
        seeds: 3, twice: true);

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public Task A_server_that_is_told_to_serve_https(int how) => Simulation.CheckAsync(
        how switch
        {
            0 => static simulation => ServeAsync(simulation, static builder => builder.WebHost.UseUrls("https://*:8443")),
            1 => static simulation => ServeAsync(simulation, static builder =>
                builder.Configuration.AddInMemoryCollection([new("Kestrel:Endpoints:Public:Url", "HTTPS://*:8443")])),
            2 => static simulation => ServeAsync(simulation, static builder => builder.WebHost.ConfigureKestrel(
                static kestrel => kestrel.ListenAnyIP(8443, static listen => listen.UseHttps()))),
            _ => static simulation => ServeAsync(simulation, static builder =>
                builder.WebHost.UseUrls("https://*:8443").ConfigureKestrel(static kestrel => kestrel.ConfigureHttpsDefaults(
                    static https => https.ClientCertificateMode = ClientCertificateMode.AllowCertificate))),
        },
        seeds: 1);

    [Fact]
    public Task Streams_of_the_code_itself() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("server", static async _ =>
            {
                using var listener = new TcpListener(IPAddress.Any, 5433);
                listener.Start();
                using var client = await listener.AcceptTcpClientAsync();
                await using var stream = new SslStream(client.GetStream());
                await stream.AuthenticateAsServerAsync(Certificate());
                await stream.WriteAsync("hello"u8.ToArray());
                await stream.ShutdownAsync();
            });
            simulation.AddHost("client", static async _ =>
            {
                await Task.Delay(10);
                using var client = new TcpClient("server", 5433);
                using var stream = new SslStream(client.GetStream(), false, static (_, certificate, _, _) => certificate is not null);
                stream.AuthenticateAsClient("server");
                using var reader = new StreamReader(stream);
                Assert.Equal("hello", reader.ReadToEnd());
            });
            await simulation.Delay(TimeSpan.FromSeconds(10));
        },
        seeds: 2, twice: true);

    private static async Task ServeAsync(Simulation simulation, Action<WebApplicationBuilder> configure)
    {
        simulation.AddWebHost("api", builder =>
        {
            configure(builder);
            var app = builder.Build();
            app.MapGet("/", static () => "hello");
            return app;
        });
        Assert.Equal("hello", await simulation.AddClient().CreateHttpClient().GetStringAsync("https://api:8443/"));
    }

    private static X509Certificate2 Certificate()
    {
        using var key = ECDsa.Create();
        var request = new CertificateRequest("CN=api", key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
    }
}
