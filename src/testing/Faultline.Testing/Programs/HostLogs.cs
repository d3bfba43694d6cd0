using Faultline.Testing.Hosts;
using Faultline.Testing.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Faultline.Testing.Programs;

/// <summary>Records a host's log lines in the simulation, whatever logger its application uses.</summary>
internal static class HostLogs
{
    private const string ConsoleProvider = "Microsoft.Extensions.Logging.Console.ConsoleLoggerProvider";

    /// <summary>Adds the simulation's log to an application's loggers.</summary>
    public static void AddTo(IServiceCollection services, SimulatedHost host)
    {
        // It would say the same once more, on a thread of its own.
        var consoles = services.Where(static one => !one.IsKeyedService && one.ImplementationType?.FullName == ConsoleProvider);
        foreach (var console in consoles.ToArray()) services.Remove(console);

        var provider = new HostLoggerProvider(host);
        var factory = services.Find<ILoggerFactory>();
        if (factory is null || factory.ImplementationType == typeof(LoggerFactory)) services.AddSingleton<ILoggerProvider>(provider);
        else services.AddSingleton<ILoggerFactory>(all => new BothFactories((ILoggerFactory)Create(factory, all), provider));
    }

    private static object Create(ServiceDescriptor service, IServiceProvider all) => service.ImplementationInstance
        ?? service.ImplementationFactory?.Invoke(all)
        ?? ActivatorUtilities.CreateInstance(all, service.ImplementationType!);

    /// <summary>The loggers of another library, which does not ask providers, beside the simulation's.</summary>
    private sealed class BothFactories(ILoggerFactory own, HostLoggerProvider host) : ILoggerFactory
    {
        public ILogger CreateLogger(string categoryName) =>
            new BothLoggers(own.CreateLogger(categoryName), host.CreateLogger(categoryName));

        public void AddProvider(ILoggerProvider provider) => own.AddProvider(provider);

        public void Dispose() => own.Dispose();
    }

    private sealed class BothLoggers(ILogger own, ILogger host) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => own.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => own.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (!own.IsEnabled(logLevel)) return;
            own.Log(logLevel, eventId, state, exception, formatter);
            host.Log(logLevel, eventId, state, exception, formatter);
        }
    }
}
