using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Faultline.Testing.Hosts;
using Faultline.Testing.Tests.Driving;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Faultline.Testing.Tests.Web;

/// <summary>
/// Clients of a factory, and the certificates on both sides, are as the application has configured them.
/// </summary>
[Slow]
public sealed class ClientSettingsTests
{
    [Theory]
    [InlineData(0, 120)]
    [InlineData(30, 30)]
    public Task A_client_follows_a_name_when_its_handler_has_expired(int lifetime, int expected) => OneRun.HoldsAsync(
        async simulation =>
        {
            var (blue, green) = (AddServer(simulation, "blue"), AddServer(simulation, "green"));
            simulation.SetDns("stock", blue);
            var create = await AddShopAsync(simulation, client =>
            {
                if (lifetime > 0) client.SetHandlerLifetime(TimeSpan.FromSeconds(lifetime));
            });
            var start = simulation.Now;
            Assert.Equal("blue", await create().GetStringAsync("http://stock/"));

            simulation.SetDns("stock", green);
            while (await create().GetStringAsync("http://stock/") == "blue") await Task.Delay(7000);

            Assert.InRange((simulation.Now - start).TotalSeconds, expected, expected + 8);
        });

    [Fact]
    public Task No_collection_of_garbage_decides_when_a_handler_is_disposed() => OneRun.HoldsAsync(
        static async simulation =>
        {
            var disposed = 0;
            var create = await AddShopAsync(simulation, client => client
                .SetHandlerLifetime(TimeSpan.FromSeconds(1))
                .AddHttpMessageHandler(() => new Watched(() => disposed++)));
            for (var i = 0; i < 3; i++)
            {
                create().Dispose();
                await Task.Delay(15_000);
                GC.Collect();
            }

            Assert.Equal(0, disposed);
        });

    [Theory]
    [InlineData("callback")]
    [InlineData("authorities")]
    public Task A_client_refuses_a_certificate_by_its_own(string how) => OneRun.HoldsAsync(async simulation =>
    {
        AddServer(simulation, "bank");
        var pinned = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust };
        var create = await AddShopAsync(simulation, client => client.ConfigurePrimaryHttpMessageHandler(() =>
            how == "callback"
                ? new HttpClientHandler { ServerCertificateCustomValidationCallback = static (_, _, _, _) => false }
                : new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = pinned } }));

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => create().GetStringAsync("https://bank/"));

        Assert.Equal(HttpRequestError.SecureConnectionError, error.HttpRequestError);
        Assert.Equal("bank", await create().GetStringAsync("http://bank/"));
    });

    [Fact]
    public Task A_client_shows_its_certificate_and_uses_its_proxy() => OneRun.HoldsAsync(static async simulation =>
    {
        AddServer(simulation, "proxy");
        simulation.AddWebHost("bank", static builder =>
        {
            builder.WebHost.ConfigureKestrel(static kestrel => kestrel.ConfigureHttpsDefaults(static https =>
            {
                https.ClientCertificateMode = ClientCertificateMode.RequireCertificate;
                https.AllowAnyClientCertificate();
            }));
            var app = builder.Build();
            app.MapGet("/", static (HttpContext context) => context.Connection.ClientCertificate?.Subject);
            return app;
        });
        var create = await AddShopAsync(simulation, static client => client.ConfigurePrimaryHttpMessageHandler(
            static () => new HttpClientHandler
            {
                ClientCertificates = { Certificate("shop") },
                Proxy = new WebProxy("http://proxy", false, ["bank"]),
            }));

        Assert.Equal("CN=shop", await create().GetStringAsync("https://bank/"));
        Assert.Equal("proxy", await create().GetStringAsync("http://elsewhere/"));
    });

    [Theory]
    [InlineData("code", "CN=own")]
    [InlineData("chain", "CN=own, CN=middle")]
    [InlineData("settings", "CN=own")]
    [InlineData("settings and defaults", "CN=own")]
    public Task A_server_shows_its_own_certificate(string how, string expected) => OneRun.HoldsAsync(async simulation =>
    {
        var middle = Certificate("middle", Certificate("root"));
        var own = Certificate("own", middle);

        // Native code reads it, which finds no file of a host.
        using var file = new FileStream(
            Path.GetTempFileName(), FileMode.Open, FileAccess.Write, FileShare.Read, 0, FileOptions.DeleteOnClose);
        file.Write(own.Export(X509ContentType.Pfx));
        AddServer(simulation, "bank", builder =>
        {
            if (how == "settings and defaults")
                builder.WebHost.ConfigureKestrel(static kestrel => kestrel.ConfigureHttpsDefaults(static _ => { }));
            if (how is "code" or "chain")
            {
                X509Certificate2Collection? chain = how == "chain" ? [middle] : null;
                builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenAnyIP(443, listen => listen.UseHttps(https =>
                    (https.ServerCertificate, https.ServerCertificateChain) = (own, chain))));
                return;
            }

            builder.Configuration.AddInMemoryCollection([new("Kestrel:Certificates:Default:Path", file.Name)]);
        });
        var client = simulation.AddClient();
        await Task.Delay(1000);
        var shown = "";
        await using var tls = new SslStream(await client.ConnectAsync("bank", 443), false, (_, _, chain, _) =>
        {
            shown = string.Join(", ", chain!.ChainElements.Select(static one => one.Certificate.Subject));
            return chain.ChainElements.Count > 0;
        });

        await tls.AuthenticateAsClientAsync("bank");

        Assert.Equal(expected, shown);
    });

    private static SimulatedHost AddServer(
        Simulation simulation, string name, Action<WebApplicationBuilder>? configure = null) =>
        simulation.AddWebHost(name, builder =>
        {
            configure?.Invoke(builder);
            var app = builder.Build();
            app.MapGet("/", () => name);
            return app;
        });

    /// <summary>Starts the simulation with an application that has a factory.</summary>
    /// <returns>Creates a client.</returns>
    private static async Task<Func<HttpClient>> AddShopAsync(
        Simulation simulation, Action<IHttpClientBuilder> configure)
    {
        IHttpClientFactory? clients = null;
        simulation.AddWebHost("shop", builder =>
        {
            configure(builder.Services.AddHttpClient("own"));
            var app = builder.Build();
            clients = app.Services.GetRequiredService<IHttpClientFactory>();
            return app;
        });
        await Task.Delay(1000);
        return () => clients!.CreateClient("own");
    }

    private static X509Certificate2 Certificate(string name, X509Certificate2? issuer = null)
    {
        using var key = ECDsa.Create();
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var (from, to) = (DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        return issuer is null
            ? request.CreateSelfSigned(from, to)
            : request.Create(issuer, from, to, [1]).CopyWithPrivateKey(key);
    }

    private sealed class Watched(Action disposed) : DelegatingHandler
    {
        protected override void Dispose(bool disposing)
        {
            disposed();
            base.Dispose(disposing);
        }
    }
}
