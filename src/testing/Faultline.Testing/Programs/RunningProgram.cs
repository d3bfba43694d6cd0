using System.Reflection;
using Faultline.Testing.Hosts;
using Faultline.Testing.Web;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Faultline.Testing.Programs;

/// <summary>An existing program as the process of a simulated host.</summary>
/// <param name="host">The host.</param>
/// <param name="program">The program.</param>
/// <param name="overrides">The test's changes.</param>
internal sealed class RunningProgram(SimulatedHost host, EntryPoint program, Overrides overrides)
{
    /// <summary>The prefixes of environment variables that hosts read for their own settings. Programs get these settings from nowhere
    /// else.</summary>
    private static readonly string[] Prefixes = ["DOTNET_", "ASPNETCORE_"];

    private static readonly string[] HostSettings = [HostDefaults.ContentRootKey, HostDefaults.ApplicationKey, HostDefaults.EnvironmentKey];

    private MainThread? _thread;
    private bool _isChanged;

    /// <summary>Runs the program to its end.</summary>
    public async Task RunAsync()
    {
        host.Process.Program = this;
        string[] arguments =
        [
            .. overrides.Settings.Where(static one => !HostSettings.Contains(one.Key, StringComparer.OrdinalIgnoreCase))
                .Select(static one => $"--{one.Key}={one.Value}"),
        ];
        var driver = host.Simulation.Driver;
        if (program.Blocks && driver.Relay is null) _thread = new MainThread(driver);
        host.Process.Applications.BlockMain = _thread is not null;
        var code = await (_thread is null ? Task.Run(MainAsync) : _thread.RunAsync(MainAsync)).ConfigureAwait(false);
        if (code != 0) throw new InvalidOperationException($"the program ended with exit code {code}");

        Task<int> MainAsync()
        {
            SetVariables();
            Assembly.SetEntryAssembly(program.Main.Module.Assembly);
            return program.RunAsync(arguments);
        }
    }

    /// <summary>The program is about to build a host.</summary>
    public void Join(IHostBuilder builder)
    {
        builder.ConfigureServices((_, services) =>
        {
            HostServices.AddTo(services, host);
            if (_thread is not null) services.AddSingleton<IHostLifetime>(_thread);
        });

        // A program may build other hosts beside its own.
        if (!_isChanged) overrides.ApplyTo(builder);
        _isChanged = true;
    }

    /// <summary>The program has built a host.</summary>
    public void Join(IHost built) => HostServices.Join(built, host);

    /// <summary>Sets the environment that a program has when it is really started, so that no command line has to contain it.</summary>
    private void SetVariables()
    {
        (string Name, string? Value)[] variables =
        [
            (HostDefaults.ContentRootKey, overrides[HostDefaults.ContentRootKey] ?? program.Folder),
            (HostDefaults.ApplicationKey, overrides[HostDefaults.ApplicationKey] ?? program.Name),
            (HostDefaults.EnvironmentKey, overrides[HostDefaults.EnvironmentKey] ?? GivenEnvironment ?? Environments.Development),
            (WebHostDefaults.ServerUrlsKey, HostServices.DefaultUrls),

            // Images of containers set these for the machine.
            (WebHostDefaults.HttpPortsKey, null),
            (WebHostDefaults.HttpsPortsKey, null),

            // Watching files takes a thread, and a run that leaves one behind costs a new process.
            ("hostBuilder__reloadConfigOnChange", "false"),
        ];
        foreach (var prefix in Prefixes)
            foreach (var (name, value) in variables)
                Environment.SetEnvironmentVariable(prefix + name.ToUpperInvariant(), value);
    }

    /// <summary>The environment that the test's own process was given, before programs change it.</summary>
    private static string? GivenEnvironment { get; } = Environment.GetEnvironmentVariable("ASPNETCORE_ENVIRONMENT")
        ?? Environment.GetEnvironmentVariable("DOTNET_ENVIRONMENT");
}
