using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.Extensions.Hosting;
using Npgsql;
using StackExchange.Redis;

namespace Faultline.Farm.Coordinating;

/// <summary>The providers of Orleans that keep the coordinator's membership and state.</summary>
internal static class Stores
{
    public const string Memory = "memory";

    /// <summary>Chooses the providers for the value of <c>--store</c>.</summary>
    /// <exception cref="FarmException">The value is invalid, or the server cannot be reached.</exception>
    public static async Task<Store> OpenAsync(string store)
    {
        if (store == Memory)
            return new(Memory, silo => silo.UseDevelopmentClustering(Wire.Silo).AddMemoryGrainStorageAsDefault());
        return (Uri.TryCreate(store, UriKind.Absolute, out var url) ? url : null) switch
        {
            { Scheme: "redis" or "rediss", Host.Length: > 0 } =>
                new($"Redis at {url!.Authority}", await OpenRedisAsync(url)),
            { Scheme: "postgres" or "postgresql", Host.Length: > 0 } =>
                new($"PostgreSQL at {url!.Authority}", await OpenPostgresAsync(url)),
            _ => throw new FarmException("--store is not a known store: write memory, redis://HOST:PORT or postgres://USER@HOST/DATABASE"),
        };
    }

    /// <summary>The only silo keeps its membership in memory. The versions of the rows protect them from a second coordinator.</summary>
    private static async Task<Action<ISiloBuilder>> OpenPostgresAsync(Uri url)
    {
        var settings = StoreUrl.ReadPostgres(url);
        try
        {
            using var script = new StreamReader(typeof(Stores).Assembly.GetManifestResourceStream("PostgreSQL.sql")!);
            await using var database = NpgsqlDataSource.Create(settings);
            await using var setup = database.CreateCommand(await script.ReadToEndAsync());
            await setup.ExecuteNonQueryAsync();
        }
        catch (Exception error) when (error is NpgsqlException or SocketException or CryptographicException)
        {
            throw new FarmException($"PostgreSQL at {url.Authority} cannot be used ({Wire.Reason(error)}): correct --store", error);
        }

        return silo => silo.UseDevelopmentClustering(Wire.Silo).AddAdoNetGrainStorageAsDefault(storage =>
        {
            (storage.Invariant, storage.ConnectionString) = ("Npgsql", settings.ConnectionString);
            storage.DeleteStateOnClear = true;
        });
    }

    private static async Task<Action<ISiloBuilder>> OpenRedisAsync(Uri url)
    {
        var options = StoreUrl.ReadRedis(url);
        try
        {
            // Only a command shows whether the server has the database.
            await using var server = await ConnectionMultiplexer.ConnectAsync(options);
            await server.GetDatabase().KeyExistsAsync("faultline");
        }
        catch (Exception error) when (error is RedisException or RedisCommandException or TimeoutException)
        {
            throw new FarmException(
                $"Redis at {url.Authority} cannot be used: "
                + "start it, or correct the address, password and database in --store",
                error);
        }

        return silo => silo.UseRedisClustering(redis => redis.ConfigurationOptions = options).AddRedisGrainStorageAsDefault(redis =>
        {
            redis.ConfigurationOptions = options;
            redis.DeleteStateOnClear = true;
        });
    }
}
