using System.Net;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Faultline.Runtime.Security;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Connections.Security;
using Orleans.Serialization;

namespace Faultline.Farm;

/// <summary>The settings that the coordinator and its clients share.</summary>
internal static class Wire
{
    public const int DefaultPort = 7400;

    /// <summary>The identity of the coordinator. Workers and senders are operators.</summary>
    public static Identity Coordinator { get; } = new("n1");

    /// <summary>The name of the silo in Orleans. Nobody connects to this address.</summary>
    /// <remarks>
    /// Because it never changes, a coordinator replaces its predecessor in the membership table at once, also on another machine. And
    /// clients may reach it by any name, through any port mapping.
    /// </remarks>
    public static IPEndPoint Silo { get; } = new(IPAddress.Loopback, DefaultPort + 1);

    /// <summary>The name of the silo's gateway, in the same way.</summary>
    public static IPEndPoint Gateway { get; } = new(IPAddress.Loopback, DefaultPort);

    /// <summary>Creates a host that leaves signals to the command, and sends Faultline's records as JSON.</summary>
    public static HostApplicationBuilder CreateHost()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        if (Environment.GetEnvironmentVariable("FAULTLINE_FARM_LOG") == "1")
            builder.Logging.AddConsole(static console => console.LogToStandardErrorThreshold = LogLevel.Trace);
        builder.Services.AddSingleton<IHostLifetime, NoLifetime>();
        builder.Services.Configure<ClusterOptions>(static cluster => cluster.ClusterId = cluster.ServiceId = "faultline");
        builder.Services.AddSerializer(static serializer => serializer.AddJsonSerializer(static type =>
            !type.IsArray && !type.IsInterface && type.Namespace?.StartsWith("Faultline.", StringComparison.Ordinal) == true));
        return builder;
    }

    /// <summary>Sets up mutual TLS.</summary>
    /// <param name="tls">The options.</param>
    /// <param name="keys">The keys of this side.</param>
    /// <param name="isWanted">Whether the other side may have an identity.</param>
    /// <param name="refuse">Called with the reason when the other side is refused.</param>
    public static void Secure(TlsOptions tls, Credentials keys, Func<Identity, bool> isWanted, Action<string> refuse)
    {
        X509Certificate2 Own() => keys.ForConnection().ServerCertificateContext!.TargetCertificate;
        tls.SslProtocols = SslProtocols.Tls13;
        tls.RemoteCertificateMode = tls.ClientCertificateMode = RemoteCertificateMode.RequireCertificate;
        tls.LocalCertificate = Own();

        // Each connection takes the files as they are now, so a renewal needs no restart.
        tls.LocalServerCertificateSelector = (_, _) => Own();
        tls.OnAuthenticateAsClient = static (_, client) => client.TargetHost = Coordinator.Name;
        tls.RemoteCertificateValidation = (shown, _, _) =>
        {
            try
            {
                var peer = keys.Identify(shown);
                if (isWanted(peer)) return true;
                refuse($"the certificate belongs to {peer}");
            }
            catch (AuthenticationException error)
            {
                refuse(error.Message);
            }

            return false;
        };
    }

    /// <summary>The first sentence of the innermost exception. The provider for Redis only quotes it in its own message.</summary>
    public static string Reason(Exception error) =>
        error.GetBaseException().Message.Split('\n')[0].Split("Exception: ")[^1].Split(". ")[0].TrimEnd('.');

    private sealed class NoLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
