using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Faultline.Testing.Libraries.Tests;

public sealed class MassTransitTests
{
    [Fact(Explicit = true)]
    public Task A_consumer_that_fails_is_tried_again_in_virtual_time() => Simulation.CheckAsync(
        static async simulation =>
        {
            var attempts = new List<int>();
            simulation.AddWebHost("shop", builder =>
            {
                builder.Services.AddMassTransit(bus => bus.UsingInMemory((_, transport) => transport.ReceiveEndpoint("orders", endpoint =>
                {
                    endpoint.UseMessageRetry(static retry => retry.Interval(5, TimeSpan.FromSeconds(10)));
                    endpoint.Handler<Order>(_ =>
                    {
                        attempts.Add((int)simulation.Now.TotalSeconds);
                        return attempts.Count < 3 ? throw new IOException("not yet") : Task.CompletedTask;
                    });
                })));
                var app = builder.Build();
                app.MapPost("/", static (IBus bus) => bus.Publish(new Order(7)));
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            await Task.Delay(1000);
            await http.PostAsync("http://shop/", null);
            await Task.Delay(TimeSpan.FromMinutes(1));

            Assert.Equal([1, 11, 21], attempts);
        },
        seeds: 1, twice: true);

    public sealed record Order(int Id);
}
