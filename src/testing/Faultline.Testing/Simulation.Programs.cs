using Faultline.Testing.Hosts;
using Faultline.Testing.Programs;
using Faultline.Testing.Web;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Hosting;

namespace Faultline.Testing;

/// <summary>Hosts that run existing programs.</summary>
public sealed partial class Simulation
{
    private readonly List<SimulatedHost> _ofPrograms = [];

    /// <summary>Adds a host that runs an existing ASP.NET Core program: its <c>Program.cs</c>, unmodified.</summary>
    /// <remarks>
    /// The server listens on ports 80 and 443 unless the program sets others. The environment is Development, unless
    /// <c>ASPNETCORE_ENVIRONMENT</c> or <paramref name="configure"/> says otherwise. The content root is the program's project folder.
    /// After a crash <see cref="Restart"/> runs the program again; its static fields survive, and all hosts of the program share them.
    /// </remarks>
    /// <typeparam name="TProgram">The class <c>Program</c>, or any other type of the program's assembly.</typeparam>
    /// <param name="name">Host name in the network.</param>
    /// <param name="configure">
    /// Overrides settings and services, as in <c>WebApplicationFactory.WithWebHostBuilder</c>: <c>UseSetting</c>,
    /// <c>ConfigureAppConfiguration</c>, <c>ConfigureServices</c>. It runs at each start.
    /// </param>
    /// <returns>The host.</returns>
    /// <exception cref="ArgumentException">The type's assembly is a library.</exception>
    public SimulatedHost AddWebHost<TProgram>(string name, Action<IWebHostBuilder>? configure = null) =>
        AddProgram<TProgram>(name, overrides =>
        {
            // Variables of the environment reach the program anyway.
            if (configure is not null)
                overrides.ConfigureWebHost(configure, static options => options.SuppressEnvironmentConfiguration = true);
        });

    /// <summary>Adds a host that runs an existing program, such as a worker service: its <c>Program.cs</c>, unmodified.</summary>
    /// <remarks>Environment, content root and restarts are as with <see cref="AddWebHost{TProgram}"/>.</remarks>
    /// <typeparam name="TProgram">The class <c>Program</c>, or any other type of the program's assembly.</typeparam>
    /// <param name="name">Host name in the network.</param>
    /// <param name="configure">Overrides configuration and services of the program's host. It runs at each start.</param>
    /// <returns>The host.</returns>
    /// <exception cref="ArgumentException">The type's assembly is a library.</exception>
    public SimulatedHost AddHost<TProgram>(string name, Action<IHostBuilder>? configure = null) =>
        AddProgram<TProgram>(name, overrides => configure?.Invoke(overrides));

    /// <summary>Completes <see cref="Notes"/>, after the run.</summary>
    internal void NoteFiles() => _ofPrograms.ForEach(ChangedSettings.OfFiles);

    private SimulatedHost AddProgram<TProgram>(string name, Action<Overrides> configure)
    {
        var program = EntryPoint.From(typeof(TProgram).Assembly);
        var added = AddServer(
            name,
            host =>
            {
                var overrides = new Overrides();
                configure(overrides);
                return new RunningProgram(host, program, overrides).RunAsync();
            },
            runsProgram: true);
        foreach (var difference in ChangedSettings.OfRuntime(typeof(TProgram).Assembly)) added.Note(difference);
        _ofPrograms.Add(added);
        return added;
    }
}
