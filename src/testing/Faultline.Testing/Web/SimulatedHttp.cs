using System.Reflection;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;
using Microsoft.Extensions.Http;

namespace Faultline.Testing.Web;

/// <summary>Connects HTTP clients through the simulated network.</summary>
internal static class SimulatedHttp
{
    /// <summary>
    /// Creates a handler for the current process of a host, or for the one at the first connection if none has started yet.
    /// </summary>
    public static SocketsHttpHandler Create(SimulatedHost host)
    {
        Driver.MustBeHere();
        var handler = new SocketsHttpHandler();
        HostProcess? process = null;
        if (host.Simulation.HasBegun) Owner();
        return Take(handler, Owner);

        HostProcess Owner()
        {
            if (process is not null) return process;
            process = host.Process;
            process.Own(handler);
            return process;
        }
    }

    /// <summary>Makes a handler connect through the simulated network, unless its owner has set how it connects.</summary>
    private static SocketsHttpHandler Take(SocketsHttpHandler handler, Func<HostProcess> owner)
    {
        if (handler.ConnectCallback is not null) return handler;
        handler.ConnectCallback = async (context, cancellation) =>
        {
            var (process, place) = (owner(), context.DnsEndPoint);
            return await process.Network.ConnectAsync(place.Host, place.Port, cancellation).ConfigureAwait(false);
        };

        // Code that names the authorities it trusts does not trust the simulation's.
        if (handler.SslOptions.CertificateChainPolicy is null)
            handler.SslOptions.RemoteCertificateValidationCallback ??= SimulatedCertificates.IsTrusted;

        // The proxy that the framework finds by itself is the machine's.
        if (handler.Proxy is null && HttpClient.DefaultProxy.GetType().Assembly == typeof(HttpClient).Assembly)
            handler.UseProxy = false;
        handler.ActivityHeadersPropagator = null;
        return handler;
    }

    /// <summary>Takes the handlers of an application's <see cref="IHttpClientFactory"/>, as the application has configured them.</summary>
    /// <remarks>This knows the insides of <see cref="HttpClientHandler"/> and of the factory of .NET 10.</remarks>
    internal sealed class Filter(HostProcess process) : IHttpMessageHandlerBuilderFilter
    {
        private const BindingFlags Inside = BindingFlags.Instance | BindingFlags.NonPublic;

        private static readonly Type Factory = typeof(HttpClientFactoryOptions).Assembly
            .GetType("Microsoft.Extensions.Http.DefaultHttpClientFactory", throwOnError: true)!;

        public Action<HttpMessageHandlerBuilder> Configure(Action<HttpMessageHandlerBuilder> next) => builder =>
        {
            next(builder);
            builder.PrimaryHandler = builder.PrimaryHandler switch
            {
                SocketsHttpHandler handler => Take(handler, () => process),
                HttpClientHandler handler when handler.GetType() == typeof(HttpClientHandler) => Take(Like(handler), () => process),
                var other => other,
            };

            // The factory disposes an expired handler after a collection of garbage, which follows from no seed. It
            // never looks for one while it believes that it has set the timer for that.
            var factory = builder.Services.GetService(Factory);
            FieldOf(Factory, "_cleanupTimer").SetValue(factory, new Timer(static _ => { }));
            process.Own(builder.PrimaryHandler);
        };

        /// <summary>
        /// The older kind of handler cannot be told how to connect. All its settings are in a newer one.
        /// </summary>
        private static SocketsHttpHandler Like(HttpClientHandler handler)
        {
            var inner = FieldOf(typeof(HttpClientHandler), "_underlyingHandler").GetValue(handler);
            var copy = new SocketsHttpHandler();
            foreach (var setting in typeof(SocketsHttpHandler).GetProperties().Where(static one => one.CanWrite))
                setting.SetValue(copy, setting.GetValue(inner));
            foreach (var property in handler.Properties) copy.Properties.Add(property);
            return copy;
        }

        private static FieldInfo FieldOf(Type type, string name) => type.GetField(name, Inside)
            ?? throw new NotSupportedException(
                $"{type.Name} of {type.Assembly.GetName().Version} is not supported: use that of .NET 10");
    }
}
