using Faultline.Testing.Databases;
using Faultline.Testing.Databases.Postgres;
using Faultline.Testing.Hosts;

namespace Faultline.Testing;

/// <summary>Hosts that run databases and message brokers.</summary>
public sealed partial class Simulation
{
    /// <summary>
    /// Adds a host that runs a real PostgreSQL server on port 5432 of the simulated network. Each seed starts with an empty one.
    /// </summary>
    /// <remarks>
    /// The user is <c>postgres</c>, without a password. After a crash or a power loss <see cref="Restart"/> lets the server recover. On
    /// Linux with PostgreSQL installed.
    /// </remarks>
    /// <param name="name">Host name in the network.</param>
    /// <returns>The host.</returns>
    /// <exception cref="InvalidOperationException">There is no PostgreSQL on this machine, or it cannot be prepared.</exception>
    public SimulatedHost AddPostgres(string name = "postgres") => AddProgram(name, PostgresInstallation.Prepare());

    /// <summary>Adds a host that runs the installed Redis on port 6379. Each seed starts with an empty one.</summary>
    /// <remarks>As by default, it saves its data only now and then, so a crash loses writes.</remarks>
    /// <param name="name">Host name in the network.</param>
    /// <param name="settings">Further arguments, such as <c>--appendonly</c> and <c>yes</c>.</param>
    /// <returns>The host.</returns>
    /// <exception cref="InvalidOperationException">The server is not installed.</exception>
    public SimulatedHost AddRedis(string name = "redis", params IReadOnlyList<string> settings) =>
        AddProgram(name, InstalledServer.Named("redis-server", ["--protected-mode", "no", .. settings]));

    /// <summary>Adds a host that runs the installed NATS on port 4222, with JetStream. Each seed starts with an empty one.</summary>
    /// <remarks>It needs no password.</remarks>
    /// <param name="name">Host name in the network.</param>
    /// <param name="settings">Further arguments of <c>nats-server</c>.</param>
    /// <returns>The host.</returns>
    /// <exception cref="InvalidOperationException">The server is not installed.</exception>
    public SimulatedHost AddNats(string name = "nats", params IReadOnlyList<string> settings) =>
        AddProgram(name, InstalledServer.Named("nats-server", ["--jetstream", "--store_dir", "nats", .. settings]));
}
