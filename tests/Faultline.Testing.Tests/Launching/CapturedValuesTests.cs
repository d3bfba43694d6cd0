using Faultline.Testing.Launching;
using Faultline.Testing.Tests.Driving;

namespace Faultline.Testing.Tests.Launching;

[Slow]
public sealed class CapturedValuesTests
{
    [Theory]
    [InlineData(1, "one")]
    [InlineData(3, "the third")]
    public Task A_test_can_have_parameters(int servers, string text) => Simulation.CheckAsync(
        async simulation =>
        {
            for (var i = 0; i < servers; i++) simulation.AddHost($"server{i}", static _ => Task.CompletedTask);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            Assert.Equal(servers == 1 ? "one" : "the third", text);
        },
        seeds: 2);

    [Fact]
    public async Task All_that_can_be_carried_arrives_as_it_was()
    {
        var order = new Order("tea", 2.5m, [new Line("green", DayOfWeek.Friday), null], ("a", [1, 2]));
        object boxed = 5L;
        double? none = null, infinite = double.PositiveInfinity;
        var at = new DateTimeOffset(2026, 12, 20, 14, 0, 0, TimeSpan.FromHours(1));
        var (type, names) = (typeof(Order), new List<string> { "x", "y" });
        Func<Simulation, Task> body;
        {
            var inner = 'c';
            body = _ =>
            {
                Assert.Equal(("tea", 2.5m, "green", DayOfWeek.Friday), (order.What, order.Price, order.Lines[0]!.Kind, order.Lines[0]!.Day));
                Assert.Null(order.Lines[1]);
                Assert.Equal([1, 2], order.Pair.Numbers);
                Assert.Equal((5L, null, double.PositiveInfinity, 'c'), (boxed, none, infinite, inner));
                Assert.Equal((1, typeof(Order)), (at.Offset.Hours, type));
                Assert.Equal(["x", "y"], names.Select(static name => name));
                return Task.CompletedTask;
            };
        }

        await SimulationBody.Parse(SimulationBody.From(body).ToArguments()).Find()(null!);
        await OneRun.HoldsAsync(body);
    }

    [Fact]
    public async Task A_change_that_the_test_would_not_see_is_a_failure()
    {
        var (count, other) = (0, 1);

        var failed = await OneRun.FailsAsync(simulation =>
        {
            count += other;
            return simulation.Delay(TimeSpan.FromSeconds(1));
        });

        Assert.StartsWith("the test body changes count, but runs in another process, so the test would not see it", failed);
        Assert.Equal(0, count);
    }

    [Fact]
    public async Task A_failure_tells_the_parameters()
    {
        var price = 12.5;

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.CheckAsync(
            _ => throw new InvalidDataException($"{price} is too much"), seeds: 1));

        Assert.Contains("The test ran with price = 12.5", failure.Message, StringComparison.Ordinal);
        Assert.Contains($"{nameof(A_failure_tells_the_parameters)} price=125", failure.Message, StringComparison.Ordinal);
    }

    private sealed record Line(string Kind, DayOfWeek Day);

    private sealed record Order(string What, decimal Price, Line?[] Lines, (string Name, int[] Numbers) Pair);
}
