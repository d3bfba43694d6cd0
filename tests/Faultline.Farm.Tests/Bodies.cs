namespace Faultline.Farm.Tests;

/// <summary>Tests that fail. Other tests start them.</summary>
public sealed class Bodies
{
    [Fact(Explicit = true)]
    public Task Few_hosts_restart() => Testing.Simulation.SearchAsync(
        static async simulation =>
        {
            simulation.UseFaults("crash");
            var starts = new int[3];
            foreach (var number in Enumerable.Range(0, starts.Length))
            {
                simulation.AddHost($"host{number}", _ =>
                {
                    starts[number]++;
                    return Task.Delay(Timeout.Infinite);
                });
            }

            await Task.Delay(TimeSpan.FromMinutes(1));
            Assert.True(starts.Min() < 2, "three hosts have restarted");
        },
        TimeSpan.FromMinutes(3));
}
