using Dapper;
using Microsoft.Data.Sqlite;

namespace Faultline.Testing.Databases.Tests.Sqlite;

public sealed class FolderTests
{
    [Fact]
    public Task A_database_is_in_the_working_folder_of_its_process() => Simulation.CheckAsync(
        static async simulation =>
        {
            var host = simulation.AddHost("shop", static _ =>
            {
                Directory.SetCurrentDirectory(Directory.CreateDirectory("data").FullName);
                using var database = new SqliteConnection("Data Source=shop.db");
                database.Execute("create table orders (n int)");
                Assert.True(File.Exists("shop.db"));
                return Task.CompletedTask;
            });
            await Task.Delay(1000);

            Assert.NotNull(await host.Files.ReadAsync("data/shop.db"));
            Assert.Null(await host.Files.ReadAsync("shop.db"));
        },
        seeds: 1);
}
