using System.Reflection;
using Faultline.Testing.Hosts;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Faultline.Testing.Web;

/// <summary>The process of a host that serves HTTP: an application as in production, on the simulated network.</summary>
internal static class WebHost
{
    /// <summary>Builds the application and runs it until it is stopped.</summary>
    /// <param name="host">The host.</param>
    /// <param name="build">Builds it.</param>
    /// <param name="assembly">The assembly with the application's code, in which its controllers are searched for.</param>
    public static async Task RunAsync(SimulatedHost host, Func<WebApplicationBuilder, WebApplication> build, Assembly assembly)
    {
        // The other builders add services that read and watch files, and listen to the console.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = assembly.GetName().Name });
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().UseUrls(HostServices.DefaultUrls).ConfigureKestrel(
            static (context, kestrel) => kestrel.Configure(context.Configuration.GetSection("Kestrel"), reloadOnChange: false));
        builder.Services.AddRouting();
        builder.Services.AddHttpClient();
        HostServices.AddTo(builder.Services, host);
        builder.Logging.AddConfiguration(builder.Configuration.GetSection("Logging"));
        var app = build(builder);
        HostServices.Join(app, host);
        await app.StartAsync().ConfigureAwait(false);
        await app.WaitForShutdownAsync().ConfigureAwait(false);
        await app.DisposeAsync().ConfigureAwait(false);
    }
}
