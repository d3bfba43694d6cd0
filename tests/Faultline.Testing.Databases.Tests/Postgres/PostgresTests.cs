using System.Runtime.CompilerServices;
using Dapper;
using Faultline.Programs;
using Faultline.Testing.Databases.Postgres;
using Faultline.Testing.Hosts;
using Npgsql;

namespace Faultline.Testing.Databases.Tests.Postgres;

public sealed class PostgresTests
{
    internal const string Database = "Host=db;Username=postgres;GSS Encryption Mode=Disable";

    [Fact]
    public Task A_crash_ends_transactions_and_keeps_what_was_committed() => CheckAsync(
        static async simulation =>
        {
            var db = simulation.AddPostgres("db");
            var counts = new List<long>();
            simulation.AddHost("shop", async _ =>
            {
                await using (var database = await OpenAsync())
                {
                    await database.ExecuteAsync("create table orders (id uuid default gen_random_uuid(), at timestamptz default now())");
                    await database.ExecuteAsync("insert into orders default values");
                    await using var order = await database.BeginTransactionAsync();
                    await database.ExecuteAsync("insert into orders default values");
                    simulation.Crash(db);
                    simulation.Restart(db);
                    await Assert.ThrowsAnyAsync<Exception>(() => order.CommitAsync());
                }

                await using var again = await OpenAsync();
                counts.Add(await again.ExecuteScalarAsync<long>("select count(*) from orders"));
                counts.Add(await again.ExecuteScalarAsync<long>(
                    "select count(*) from orders where at between now() - interval '1 minute' and now()"));
            });
            await Task.Delay(TimeSpan.FromSeconds(30));
            Assert.Equal([1, 1], counts);
        });

    [Fact]
    public Task Only_keep_alive_frees_the_lock_of_a_machine_without_power() => CheckAsync(
        static async simulation =>
        {
            const string keepAlive = "-c tcp_keepalives_idle=3 -c tcp_keepalives_interval=2 -c tcp_keepalives_count=3";
            simulation.AddPostgres("db");
            simulation.AddClient();
            SimulatedHost[] holders = [Hold("plain", 1, ""), Hold("careful", 2, keepAlive)];
            await using var database = await OpenAsync();
            await Task.Delay(TimeSpan.FromSeconds(1));

            foreach (var holder in holders) simulation.LosePower(holder);

            await Task.Delay(TimeSpan.FromSeconds(7));
            Assert.Equal([1, 2], await LocksAsync());
            await Task.Delay(TimeSpan.FromSeconds(3));
            Assert.Equal([1], await LocksAsync());

            Task<IEnumerable<int>> LocksAsync() =>
                database.QueryAsync<int>("select objid::int from pg_locks where locktype = 'advisory' order by 1");

            SimulatedHost Hold(string name, int key, string options) => simulation.AddHost(name, async _ =>
            {
                await using var connection = await OpenAsync($"{Database};Options={options}");
                await connection.ExecuteAsync($"select pg_advisory_lock({key})");
                await Task.Delay(Timeout.Infinite);
            });
        });

    [Fact]
    public Task Who_waits_for_a_lock_waits_in_virtual_time_and_can_give_up() => CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var waits = new List<TimeSpan>();
            simulation.AddHost("one", async _ =>
            {
                await using var database = await OpenAsync();
                await database.ExecuteAsync("create table stock (item int primary key, count int); insert into stock values (1, 10)");
                await using var change = await database.BeginTransactionAsync();
                await database.ExecuteAsync("update stock set count = count - 1");
                await Task.Delay(TimeSpan.FromSeconds(8));
                await change.CommitAsync();
            });
            simulation.AddHost("other", async _ =>
            {
                await Task.Delay(TimeSpan.FromSeconds(2));
                await using var database = await OpenAsync();
                var begun = simulation.Now;
                await Assert.ThrowsAnyAsync<NpgsqlException>(() => database.ExecuteAsync("update stock set count = 0", commandTimeout: 3));
                waits.Add(simulation.Now - begun);
                await database.ExecuteAsync("update stock set count = count - 1");
                waits.Add(simulation.Now - begun);
                Assert.Equal(8, await database.ExecuteScalarAsync<int>("select count from stock"));
            });
            await Task.Delay(TimeSpan.FromSeconds(30));
            Assert.Equal([3, 6], waits.Select(static wait => (int)Math.Round(wait.TotalSeconds)));
        });

    [Fact]
    public Task One_of_two_that_wait_for_each_other_fails() => CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var ends = new List<string>();
            async Task ChangeAsync(string name, int first, int second, int delay)
            {
                await Task.Delay(delay);
                await using var database = await OpenAsync();
                await database.ExecuteAsync("create table if not exists stock (item int primary key)");
                await database.ExecuteAsync("insert into stock values (1), (2) on conflict do nothing");
                await Task.Delay(1000 - delay);
                await using var change = await database.BeginTransactionAsync();
                await database.ExecuteAsync("select * from stock where item = @first for update", new { first });
                await Task.Delay(1000 + delay);
                try
                {
                    await database.ExecuteAsync("select * from stock where item = @second for update", new { second });
                    await change.CommitAsync();
                    ends.Add($"{name} holds");
                }
                catch (PostgresException error)
                {
                    ends.Add($"{name} {error.SqlState}");
                }
            }

            simulation.AddHost("one", _ => ChangeAsync("one", 1, 2, 0));
            simulation.AddHost("other", _ => ChangeAsync("other", 2, 1, 500));
            await Task.Delay(TimeSpan.FromSeconds(30));
            Assert.Equal(["one 40P01", "other holds"], ends);
        });

    [Fact]
    public Task A_statement_sleeps_in_virtual_time_while_others_go_on() => CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var waits = new List<(string What, int Seconds)>();
            async Task MeasureAsync(string what, string sql, int timeout = 100)
            {
                await using var database = await OpenAsync();
                var begun = simulation.Now;
                try
                {
                    await database.ExecuteAsync(sql, commandTimeout: timeout);
                }
                catch (NpgsqlException)
                {
                    what += " is cancelled";
                }

                waits.Add((what, (int)Math.Round((simulation.Now - begun).TotalSeconds)));
            }

            simulation.AddHost("one", _ => MeasureAsync("sleep", "select pg_sleep(2), pg_sleep_for('2 s')"));
            simulation.AddHost("other", _ => MeasureAsync("long sleep", "select pg_sleep(60)", timeout: 6));
            simulation.AddHost("poller", async _ =>
            {
                await using (var database = await OpenAsync()) await database.ExecuteAsync("create table jobs (id int)");
                await MeasureAsync("poll", "do $$ begin while not exists (select from jobs) loop perform pg_sleep(0.1); end loop; end $$");
            });
            simulation.AddHost("worker", async _ =>
            {
                await Task.Delay(TimeSpan.FromSeconds(10));
                await MeasureAsync("insert", "insert into jobs values (1)");
            });
            await Task.Delay(TimeSpan.FromSeconds(30));
            Assert.Equal([("sleep", 4), ("long sleep is cancelled", 6), ("insert", 0), ("poll", 10)], waits);
        });

    /// <summary>The simulation runs twice with each seed, and fails if any answer differs. PostgreSQL 18 has more of these functions.</summary>
    [Fact]
    public Task Generated_ids_follow_from_the_seed() => CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var ids = new List<Guid>();
            simulation.AddHost("shop", async _ =>
            {
                await using var database = await OpenAsync();
                string[] functions = database.PostgreSqlVersion.Major >= 18 ? ["gen_random_uuid()", "uuidv4()", "uuidv7()", "uuidv7()"] : ["gen_random_uuid()"];
                foreach (var function in functions) ids.Add(await database.ExecuteScalarAsync<Guid>("select " + function));
            });
            await Task.Delay(TimeSpan.FromSeconds(10));
            Assert.Equal(ids.Count, ids.Distinct().Count());
            Assert.Equal(ids.Skip(2).Order(), ids.Skip(2));
            Assert.Equal(ids.Count == 1 ? [4] : [4, 4, 7, 7], ids.Select(static id => id.Version));
        });

    /// <summary>An order is written, its answer is lost, and the client tries again. With an id of the client's it is there once.</summary>
    [Theory]
    [InlineData("insert into orders (item) values (@item)", false)]
    [InlineData("insert into orders (id, item) values (@item, @item) on conflict do nothing", true)]
    public async Task An_answer_can_be_lost_after_the_commit(string insert, bool holds)
    {
        var sweep = CheckAsync(
            async simulation =>
            {
                var db = simulation.AddPostgres("db");
                var client = simulation.AddClient();
                await RetryAsync("create table if not exists orders (id int unique, item int)", new { });
                for (var item = 0; item < 40; item++)
                {
                    var order = RetryAsync(insert, new { item });
                    if (item % 4 == 0)
                    {
                        await simulation.Delay(TimeSpan.FromMicroseconds(client.Random.Below(4_000)));
                        simulation.Crash(db);
                        simulation.Restart(db);
                    }

                    await order;
                }

                await using var database = await OpenAsync();
                Assert.Empty(await database.QueryAsync<int>("select item from orders group by item having count(*) > 1"));
            },
            seeds: holds ? 2 : 8, twice: false);
        if (holds) await sweep;
        else await Assert.ThrowsAsync<SimulationFailedException>(() => sweep);
    }

    [Fact]
    public Task Timeouts_of_the_server_end_statements_and_notifications_wake_a_listener() => CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var events = new List<string>();
            simulation.AddHost("listener", async _ =>
            {
                await using var database = await OpenAsync();
                database.Notification += (_, notification) => events.Add(notification.Payload);
                await database.ExecuteAsync("listen news");
                await database.WaitAsync();
            });
            simulation.AddHost("shop", async _ =>
            {
                await Task.Delay(TimeSpan.FromSeconds(5));
                await using var one = await OpenAsync();
                await using var other = await OpenAsync();
                await one.ExecuteAsync("select pg_advisory_lock(1)");
                var error = await Assert.ThrowsAsync<PostgresException>(() => other.ExecuteAsync("set lock_timeout = '2s'; select pg_advisory_lock(1)"));
                events.Add(error.SqlState);
                error = await Assert.ThrowsAsync<PostgresException>(() => other.ExecuteAsync("set statement_timeout = '2s'; select pg_sleep(9)"));
                events.Add(error.SqlState);
                await one.ExecuteAsync("notify news, 'sold out'");
            });
            await Task.Delay(TimeSpan.FromSeconds(30));
            Assert.Equal([PostgresErrorCodes.LockNotAvailable, PostgresErrorCodes.QueryCanceled, "sold out"], events);
        });

    /// <summary>The second process runs the seeds in the other order, so each of them is the first of one process.</summary>
    [Fact]
    public Task The_first_connection_of_a_process_is_like_later_ones() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("db", static async host =>
            {
                var listener = host.Listen(5432);
                while (await listener.AcceptAsync() is { } stream) await stream.DisposeAsync();
            });
            simulation.AddClient();
            for (var attempt = 0; attempt < 3; attempt++)
            {
                await using var database = new NpgsqlConnection("Host=db;Username=postgres;Pooling=false");
                await Assert.ThrowsAsync<NpgsqlException>(database.OpenAsync);
            }
        },
        seeds: 2, twice: true);

    internal static Task CheckAsync(Func<Simulation, Task> body, int seeds = 4, bool twice = true, [CallerMemberName] string test = "")
    {
        SkipWithoutServer();
        return Simulation.CheckAsync(body, seeds, twice: twice, test: test);
    }

    internal static void SkipWithoutServer()
    {
        Assert.SkipWhen(PostgresInstallation.Find() is null, PostgresInstallation.Remedy);
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
    }

    private static async Task RetryAsync(string sql, object values)
    {
        while (true)
        {
            try
            {
                await using var database = await OpenAsync();
                await database.ExecuteAsync(sql, values);
                return;
            }
            catch (NpgsqlException)
            {
                // Has it been written?
            }
        }
    }

    internal static async Task<NpgsqlConnection> OpenAsync(string server = Database)
    {
        while (true)
        {
            var database = new NpgsqlConnection(server);
            try
            {
                await database.OpenAsync();
                return database;
            }
            catch (NpgsqlException)
            {
                // It starts at the same time.
                await database.DisposeAsync();
                await Task.Delay(100);
            }
        }
    }
}
