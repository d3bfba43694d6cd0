using System.Collections.Concurrent;

namespace Checkout;

/// <summary>Stands for a payment provider. A request with a known idempotency key gets the earlier charge.</summary>
internal sealed class Payments
{
    private readonly ConcurrentDictionary<string, string> _charges = [];
    private int _count;

    public void Map(WebApplication app) => app.MapPost("/charges", (HttpRequest request) =>
    {
        var id = $"ch_{Interlocked.Increment(ref _count)}";
        if (request.Headers["Idempotency-Key"] is [{ } key]) id = _charges.GetOrAdd(key, id);
        return Results.Created($"/charges/{id}", new { id });
    });
}
