using System.Reflection;
using Faultline.Testing.Databases.Sqlite;
using Faultline.Testing.Files;

namespace Faultline.Testing.Databases;

/// <summary>Prepares the client libraries of databases for simulations, when they are loaded and before any of their code runs.</summary>
internal static class DatabaseClients
{
    private const BindingFlags Inside = BindingFlags.Static | BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public;

    private static bool _isWatching;
    private static object? _npgsqlPools;
    private static object? _sqlitePools;
    private static object? _sqliteRandom;
    private static FieldInfo? _timeouts;

    /// <summary>Begins a simulation; null ends it.</summary>
    public static void Begin(Simulation? simulation)
    {
        if (!_isWatching)
        {
            _isWatching = true;
            AppDomain.CurrentDomain.AssemblyLoad += static (_, loaded) => Prepare(loaded.LoadedAssembly);
            foreach (var assembly in AppDomain.CurrentDomain.GetAssemblies()) Prepare(assembly);
        }

        ProcessFiles.Begin(simulation);
        if (simulation is null) return;
        SqliteLibrary.Begin();

        // The static tables forget an earlier simulation. The timer of its timeouts has ended with it.
        ResetSqlite();
        PerProcess.Reset(_npgsqlPools);
        _timeouts?.SetValue(null, null);
    }

    private static void Prepare(Assembly assembly)
    {
        var name = assembly.GetName().Name ?? "";
        if (name == "Microsoft.Data.Sqlite") TakeSqlite(assembly);
        else if (name == "Npgsql") TakeNpgsql(assembly);
        else if (name == "System.Transactions.Local") TakeTimeouts(assembly);
        else if (name.StartsWith(SqliteLibrary.Caller, StringComparison.Ordinal)) SqliteLibrary.Prepare(assembly, name);
    }

    /// <summary>Gives each simulated process its own connection pools of Npgsql, which keeps them in a static table.</summary>
    /// <remarks>This relies on the internals of Npgsql 7 to 10.</remarks>
    private static void TakeNpgsql(Assembly library)
    {
        _npgsqlPools = library.GetType("Npgsql.PoolManager")?.GetProperty("Pools", Inside)?.GetValue(null);
        PerProcess.Reset(_npgsqlPools);
    }

    /// <summary>Does the same for Microsoft.Data.Sqlite.</summary>
    /// <remarks>This relies on the internals of versions 6 to 10.</remarks>
    private static void TakeSqlite(Assembly library)
    {
        if (library.GetType("Microsoft.Data.Sqlite.SqliteConnectionFactory") is not { } type
            || type.GetField("Instance", Inside)?.GetValue(null) is not { } factory
            || type.GetField("_pruneTimer", Inside)?.GetValue(factory) is not Timer timer) return;

        // It would run in the time of the first process, and replace the table.
        timer.Dispose();
        _sqlitePools = type.GetField("_poolGroups", Inside)?.GetValue(factory);
        _sqliteRandom = library.GetType("Microsoft.Data.Sqlite.SqliteConnectionPool")?.GetField("_random", Inside)?.GetValue(null);
        ResetSqlite();
    }

    private static void ResetSqlite()
    {
        PerProcess.Reset(_sqlitePools);
#pragma warning disable RS0030 // It follows from the seed here.
        if (_sqliteRandom is not null) PerProcess.Copy(new Random(), _sqliteRandom);
#pragma warning restore RS0030
    }

    /// <summary>Finds the timeouts of <c>TransactionScope</c>, which the framework keeps in a static table with a timer.</summary>
    /// <remarks>This relies on the internals of System.Transactions of .NET 10.</remarks>
    private static void TakeTimeouts(Assembly library) =>
        _timeouts = library.GetType("System.Transactions.TransactionManager")?.GetField("s_transactionTable", Inside);
}
