// ASP.NET Core with Entity Framework and Npgsql. It retries, and swallows the error in the end.
using Microsoft.EntityFrameworkCore;

var builder = WebApplication.CreateSlimBuilder();
builder.Logging.ClearProviders();
builder.Services.AddDbContext<Store>(options => options.UseNpgsql(
    "Host=db;Username=postgres;SSL Mode=Disable;GSS Encryption Mode=Disable",
    driver => driver.EnableRetryOnFailure(2)));
var app = builder.Build();
app.MapGet("/likes", (Store store) => store.likes.SingleAsync());
app.MapPost("/likes", Likes.Add);
app.Run("http://0.0.0.0:8000");

internal static class Likes
{
    public static async Task<IResult> Add(Store store)
    {
        try
        {
            var like = await store.likes.SingleAsync(); // READ
            like.total++;
            await store.SaveChangesAsync(); // WRITE
            return Results.Ok(new { });
        }
        catch (Exception)
        {
            return Results.StatusCode(500);
        }
    }
}

internal sealed class Like
{
    public int id { get; set; }

    public int total { get; set; }
}

internal sealed class Store(DbContextOptions<Store> options) : DbContext(options)
{
    public DbSet<Like> likes => Set<Like>();
}
