using System.Diagnostics;
using System.Reflection;
using System.Runtime.Versioning;
using System.Text.Json;
using Faultline.Testing.Hosts;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Faultline.Testing.Web;

/// <summary>Names in the result what a service has configured and a simulation cannot keep.</summary>
internal static class ChangedSettings
{
    /// <summary>The settings of the runtime that the SDK writes without being asked.</summary>
    private static readonly string[] OfSdk =
    [
        "System.GC.Server", "System.Reflection.Metadata.MetadataUpdater.IsSupported",
        "System.Runtime.Serialization.EnableUnsafeBinaryFormatterSerialization",
    ];

    /// <summary>Looks at the services of an application before the simulation adds its own.</summary>
    public static void OfServices(IServiceCollection services, SimulatedHost host)
    {
        if (services.Find<IDurableFiles>() is not null) host.Note("its IDurableFiles is replaced by host.Files");
        if (services.Find<IHostLifetime>() is { } life && life.ImplementationType?.Assembly != typeof(Host).Assembly)
            host.Note("its IHostLifetime is not used: Stop calls StopApplication, and sends no signal");
    }

    /// <summary>Looks at an application that has been built.</summary>
    public static void OfApplication(IServiceProvider services, SimulatedHost host)
    {
        var replaced = services.GetServices<IConnectionListenerFactory>()
            .TakeWhile(static one => one is not SimulatedTransport);
        var sockets = services.GetRequiredService<IOptions<SocketTransportOptions>>().Value;
        if (replaced.Any(static one => !IsOfFramework(one)) || !EffectOf(sockets).Equals(EffectOf(new())))
            host.Note("its transport for Kestrel and its SocketTransportOptions are not used for TCP");
        if (services.GetRequiredService<IConfiguration>().GetSection("Logging:Console").Exists())
            host.Note("its settings in Logging:Console are not used: the lines are in simulation.Log");

        // Tracing begins with the application.
        services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.Register(() =>
        {
            using var source = new ActivitySource("System.Net.Http");
            if (source.HasListeners()) host.Note("HttpClient creates no activities and sends no traceparent header");
        });
    }

    /// <summary>Describes how the test's process differs from the one that a program was built for.</summary>
    public static IEnumerable<string> OfRuntime(Assembly program)
    {
        var own = Environment.Version.Major;
        if (program.GetCustomAttribute<TargetFrameworkAttribute>() is { } target
            && new FrameworkName(target.FrameworkName).Version.Major is var built && built != own)
            yield return $"it is built for .NET {built}, and runs on .NET {own} and ASP.NET Core {own}";

        var path = Path.ChangeExtension(program.Location, ".runtimeconfig.json");
        if (!File.Exists(path)) yield break;
        using var file = JsonDocument.Parse(File.ReadAllBytes(path));
        if (!file.RootElement.TryGetProperty("runtimeOptions", out var options)
            || !options.TryGetProperty("configProperties", out var settings)) yield break;
        var lost = string.Join(", ", settings.EnumerateObject().Where(IsLost).Select(static one => one.Name));
        if (lost.Length > 0) yield return $"the test's project overrides its runtime settings {lost}";

        static bool IsLost(JsonProperty setting) => !OfSdk.Contains(setting.Name)
            && !$"{setting.Value}".Equals($"{AppContext.GetData(setting.Name)}", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Looks at the files of a program's host after the run.</summary>
    public static void OfFiles(SimulatedHost host)
    {
        foreach (var name in host.Simulation.World.DiskOn(host.Id).Names.Select(static path => Path.GetFileName(path)))
        {
            if (name.StartsWith("appsettings", StringComparison.Ordinal) && Path.GetExtension(name) == ".json")
                host.Note($"it has changed {name}, which is not reloaded while the program runs");
        }
    }

    /// <summary>The options that a peer can notice.</summary>
    private static object EffectOf(SocketTransportOptions one) =>
        (one.NoDelay, one.Backlog, one.MaxReadBufferSize, one.MaxWriteBufferSize, one.CreateBoundListenSocket);

    private static bool IsOfFramework(object service) =>
        service.GetType().Namespace?.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal) == true;
}
