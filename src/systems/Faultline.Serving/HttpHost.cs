using System.Net;
using System.Net.Sockets;
using Faultline.Runtime.Transport;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Faultline.Serving;

/// <summary>Starts the HTTP servers of pages.</summary>
internal static class HttpHost
{
    /// <summary>Creates a server for an address, with a limited number of connections and further limits of the caller.</summary>
    public static WebApplication Create(IPEndPoint address, Action<KestrelServerLimits> limit)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.MaxConcurrentConnections = Descriptors.ForPages;
            limit(kestrel.Limits);
            kestrel.Listen(address);
        });
        return builder.Build();
    }

    /// <summary>Starts to answer requests.</summary>
    /// <returns>The address with its port.</returns>
    /// <exception cref="Runtime.SetupException">The port is in use, or the address is not one of this machine.</exception>
    public static async Task<Uri> StartAsync(WebApplication app, IPEndPoint address, RequestDelegate answer)
    {
        app.Run(Guard.Report(answer));
        try
        {
            await app.StartAsync().ConfigureAwait(false);
            return new Uri(app.Urls.Single());
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            await app.DisposeAsync().ConfigureAwait(false);
            var cause = error.GetBaseException() as SocketException ?? new SocketException((int)SocketError.AddressAlreadyInUse);
            throw ConnectionListener.Explain(cause, address.Address.ToString(), address.Port);
        }
    }
}
