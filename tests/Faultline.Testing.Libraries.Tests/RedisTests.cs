using Garnet;
using Garnet.server;
using StackExchange.Redis;

namespace Faultline.Testing.Libraries.Tests;

/// <summary>StackExchange.Redis and Microsoft Garnet as its server, over simulated sockets.</summary>
public sealed class RedisTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(4);

    [Fact]
    public Task Values_and_locks_are_kept() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("redis", ServeAsync);
            await UseAsync(simulation);
        },
        seeds: 3);

    /// <summary>A client that does not get the response to a renewal continues as if it had the lock.</summary>
    [Fact]
    public async Task Two_holders_of_one_lock_are_found()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(
            static async simulation =>
            {
                simulation.UseFaults("partition,pause");
                simulation.AddHost("redis", ServeAsync);
                var holders = new SortedSet<string>();
                foreach (var name in (string[])["one", "two", "three"])
                {
                    simulation.AddHost(name, async _ =>
                    {
                        var values = (await ConnectionMultiplexer.ConnectAsync("redis:6379,abortConnect=false")).GetDatabase();
                        for (; ; await Task.Delay(1000))
                        {
                            try
                            {
                                var has = holders.Contains(name)
                                    ? await values.LockExtendAsync("work", name, Lease) : await values.LockTakeAsync("work", name, Lease);
                                if (has) holders.Add(name);
                                else holders.Remove(name);
                            }
                            catch (Exception error) when (error is RedisException or TimeoutException)
                            {
                                // The bug: another client may have got the lock meanwhile.
                            }

                            if (holders.Count > 1) simulation.Fail(new InvalidDataException($"{string.Join(" and ", holders)} have the lock"));
                        }
                    });
                }

                await Task.Delay(TimeSpan.FromSeconds(100));
            },
            seeds: 20));

        Assert.Contains("have the lock", failure.Message, StringComparison.Ordinal);
    }

    private static async Task UseAsync(Simulation simulation)
    {
        simulation.AddClient();
        await Task.Delay(100);
        var redis = await ConnectionMultiplexer.ConnectAsync("redis:6379,abortConnect=false,connectRetry=9");
        var values = redis.GetDatabase();

        for (var i = 1; i <= 20; i++) Assert.Equal(i, await values.StringIncrementAsync("visits"));
        Assert.True(await values.LockTakeAsync("lock", "me", Lease));
        Assert.False(await values.LockTakeAsync("lock", "you", Lease));
        await Task.Delay(Lease + Lease);
        Assert.True(await values.LockTakeAsync("lock", "you", Lease));
        await redis.DisposeAsync();
    }

    private static async Task ServeAsync(Faultline.Testing.Hosts.SimulatedHost host)
    {
        using var garnet = new GarnetServer(new GarnetServerOptions
        {
            EndPoints = [new System.Net.IPEndPoint(System.Net.IPAddress.Any, 6379)],
            LogMemorySize = "16m",
            PageSize = "1m",
            IndexMemorySize = "1m",
            DisablePubSub = true,
        });
        garnet.Start();
        await Task.Delay(Timeout.Infinite);
    }
}
