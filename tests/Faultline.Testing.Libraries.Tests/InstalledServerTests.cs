using Faultline.Programs;
using MySqlConnector;
using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;
using StackExchange.Redis;

namespace Faultline.Testing.Libraries.Tests;

/// <summary>Installed servers with their usual clients. Each keeps over a crash what its settings say.</summary>
public sealed class InstalledServerTests
{
    [Theory]
    [InlineData("yes", "2")]
    [InlineData("no", "1")]
    public Task Redis_keeps_a_write_over_a_power_loss_only_with_a_log(string log, string expected)
    {
        SkipWithout("/usr/bin/redis-server");
        return Simulation.CheckAsync(
            async simulation =>
            {
                var server = simulation.AddRedis("cache", "--appendonly", log, "--appendfsync", "always");
                simulation.AddClient();
                await VisitAsync();
                simulation.LosePower(server);
                simulation.Restart(server);

                Assert.Equal(expected, await VisitAsync());
            },
            seeds: 2, twice: true);

        static Task<string> VisitAsync() => UntilUpAsync<string, RedisConnectionException>(static async () =>
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync("cache:6379");
            return $"{await redis.GetDatabase().StringIncrementAsync("visits")}";
        });
    }

    [Fact]
    public Task Nats_keeps_a_stream_over_a_crash()
    {
        SkipWithout("/usr/sbin/nats-server");
        return Simulation.CheckAsync(
            static async simulation =>
            {
                var server = simulation.AddNats();
                simulation.AddClient();
                Assert.Equal(1ul, await PublishAsync());
                simulation.Crash(server);
                simulation.Restart(server);

                Assert.Equal(2ul, await PublishAsync());
            },
            seeds: 2, twice: true);

        static Task<ulong> PublishAsync() => UntilUpAsync<ulong, NatsException>(static async () =>
        {
            await using var nats = new NatsConnection(new NatsOpts { Url = "nats://nats:4222" });
            await nats.ConnectAsync();
            var streams = new NatsJSContext(nats);
            await streams.CreateStreamAsync(new StreamConfig("orders", ["orders"]));
            return (await streams.PublishAsync("orders", "one")).Seq;
        });
    }

    [Fact]
    public Task MariaDb_keeps_a_commit_over_a_power_loss()
    {
        SkipWithout("/usr/sbin/mariadbd");
        return Simulation.CheckAsync(
            static async simulation =>
            {
                var server = simulation.AddMariaDb();
                simulation.AddClient();
                Assert.Equal(1L, await VisitAsync());
                simulation.LosePower(server);
                simulation.Restart(server);

                Assert.Equal(2L, await VisitAsync());
            },
            seeds: 1, twice: true);

        static Task<object?> VisitAsync() => UntilUpAsync<object?, MySqlException>(static async () =>
        {
            await using var database = new MySqlConnection("Server=mariadb;User=root;Database=app");
            await database.OpenAsync();
            await using var command = new MySqlCommand(
                "create table if not exists visits (id int); insert into visits values (1); select count(*) from visits", database);
            return await command.ExecuteScalarAsync();
        });
    }

    [Fact(Explicit = true)]
    public Task RabbitMq_keeps_a_confirmed_message_over_a_crash()
    {
        SkipWithout("/usr/sbin/rabbitmq-server");
        return Simulation.CheckAsync(
            static async simulation =>
            {
                var server = simulation.AddRabbitMq();
                simulation.AddClient();
                Assert.Equal(1u, await PublishAsync());
                simulation.Crash(server);
                simulation.Restart(server);

                Assert.Equal(2u, await PublishAsync());
            },
            seeds: 1);

        static Task<uint> PublishAsync() => UntilUpAsync<uint, BrokerUnreachableException>(static async () =>
        {
            await using var rabbit = await new ConnectionFactory { HostName = "rabbitmq" }.CreateConnectionAsync();
            await using var channel = await rabbit.CreateChannelAsync(new CreateChannelOptions(true, true));
            await channel.QueueDeclareAsync("orders", durable: true, exclusive: false, autoDelete: false);
            await channel.BasicPublishAsync("", "orders", mandatory: true, new BasicProperties { Persistent = true }, "one"u8.ToArray());
            return await channel.MessageCountAsync("orders");
        });
    }

    internal static void SkipWithout(string program)
    {
        Assert.SkipUnless(Path.Exists(program), $"{Path.GetFileName(program)} is not installed");
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
    }

    private static async Task<T> UntilUpAsync<T, TError>(Func<Task<T>> use)
        where TError : Exception
    {
        for (var left = 120; ; left--)
        {
            await Task.Delay(500);
            try
            {
                return await use();
            }
            catch (TError) when (left > 0)
            {
                // The server does not listen yet.
            }
        }
    }
}
