using Faultline.Testing.Hosts;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Faultline.Testing.Web;

/// <summary>The simulated services that replace those of the machine: network, clocks, files and keys.</summary>
/// <remarks>
/// Each one gives way to what the application has configured, or <see cref="ChangedSettings"/> names it. The manual
/// lists them all.
/// </remarks>
internal static class HostServices
{
    /// <summary>The default addresses of a server.</summary>
    public const string DefaultUrls = "http://*:80;https://*:443";

    /// <summary>Adds them to an application's services, before or after its own.</summary>
    public static void AddTo(IServiceCollection services, SimulatedHost host)
    {
        ChangedSettings.OfServices(services, host);

        // The application's own settings for certificates come later, and take precedence.
        services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<KestrelServerOptions>>(
            new ConfigureOptions<KestrelServerOptions>(kestrel => SimulatedCertificates.AddTo(kestrel, host.Simulation))));
        services.AddSingleton<IConnectionListenerFactory>(new SimulatedTransport(host)
        {
            // Kestrel blocks the thread when it cannot start, and its reason would not be told.
            Refused = error => host.Simulation.Fail(new HostFailedException(host.Name, error)),
        });
        if (services.Find<TimeProvider>() is not { } time || time.ImplementationInstance == TimeProvider.System)
            services.AddSingleton<TimeProvider>(host.Time);
        services.AddSingleton(host.Files);
        services.AddSingleton<IHostLifetime, NoLifetime>();
        services.AddOptions<KeyManagementOptions>().PostConfigure<ILoggerFactory>((keys, loggers) =>
        {
            if (keys is { XmlRepository: null, XmlEncryptor: null }) keys.XmlRepository = host.Keys.Open(loggers);
        });
        services.AddSingleton<IHttpMessageHandlerBuilderFilter>(new SimulatedHttp.Filter(host.Process));
    }

    /// <summary>Prepares an application that has been built with them, and has not started.</summary>
    public static void Join(IHost built, SimulatedHost host)
    {
        ChangedSettings.OfApplication(built.Services, host);
        if (built.Services.GetService<IServer>() is not { } server) return;
        host.Process.Own(KestrelTime.Take(server, host));

        // The framework prefers any URLs to ports, even the default ones.
        var settings = built.Services.GetRequiredService<IConfiguration>();
        string[] own =
            [.. UrlsOf("http", WebHostDefaults.HttpPortsKey), .. UrlsOf("https", WebHostDefaults.HttpsPortsKey)];
        if (own.Length > 0 && settings[WebHostDefaults.ServerUrlsKey] == DefaultUrls)
            settings[WebHostDefaults.ServerUrlsKey] = string.Join(';', own);

        IEnumerable<string> UrlsOf(string scheme, string key) => (settings[key] ?? "")
            .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(port => $"{scheme}://*:{port}");
    }

    /// <summary>The registration of a service that counts; null if there is none.</summary>
    public static ServiceDescriptor? Find<T>(this IServiceCollection services) =>
        services.LastOrDefault(static one => !one.IsKeyedService && one.ServiceType == typeof(T));

    private sealed class NoLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
