namespace Shop;

public sealed class ClosingTime : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => new(1999, 12, 31, 18, 0, 0, TimeSpan.Zero);
}

public sealed class ShopLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
