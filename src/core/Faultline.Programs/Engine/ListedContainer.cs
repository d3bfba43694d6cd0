using System.Security.Cryptography;
using System.Text;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Engine;

/// <summary>The name and the labels that Compose gives a container.</summary>
internal sealed record Listing(string Name, IReadOnlyList<(string Name, string Value)> Labels);

/// <summary>A container, in the state that the engine has last seen.</summary>
internal sealed class ListedContainer(Supervisor node, Listing listing)
{
    public const string Running = "running", Paused = "paused";

    /// <summary>Tells one start from the next; null while it is down.</summary>
    private Timers? _turn;

    private HealthMonitor? _monitor;
    private int _starts;

    public Supervisor Node => node;

    public string Name => listing.Name;

    public string Id => IdOf(Name);

    public IReadOnlyList<(string Name, string Value)> Labels => listing.Labels;

    public string Status { get; private set; } = "created";

    public bool IsUp => _turn is not null;

    /// <summary>Gets <c>starting</c>, <c>healthy</c> or <c>unhealthy</c>; null without a health check.</summary>
    public string? Health { get; private set; }

    public static string IdOf(string name) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)));

    /// <summary>Looks at its host.</summary>
    /// <returns>The actions of the events since the last look.</returns>
    public List<string> Update()
    {
        var actions = new List<string>();
        var turn = node.IsUp ? node.Turn : null;
        if (turn != _turn)
        {
            if (IsUp) actions.Add("die");
            _turn = turn;
            if (IsUp) actions.Add("start");
            if (IsUp) WatchHealth();
            Status = IsUp ? Running : "exited";
            if (node.Policy.HealthCheck is not null) Health = IsUp ? "starting" : "unhealthy";
        }

        if (!IsUp) return actions;
        var status = node.Host.IsPaused ? Paused : Running;
        if (status != Status) actions.Add(status == Paused ? "pause" : "unpause");
        Status = status;
        var health = ReadHealth();
        if (health != Health) actions.Add($"health_status: {health}");
        Health = health;
        return actions;
    }

    /// <summary>Each check starts a process, so only containers that a proxy can route to get more of them.</summary>
    private void WatchHealth()
    {
        _starts++;
        if (Labels.All(static label => label.Name.StartsWith("com.docker.", StringComparison.Ordinal))) return;
        _monitor = new HealthMonitor(node) { NeverStops = true };
        _monitor.OnStarted();
    }

    private string? ReadHealth()
    {
        var monitor = _monitor ?? node.Health;
        if (monitor.IsUnhealthy) return "unhealthy";

        // The first check can have passed before anybody connected to the engine.
        return monitor.IsHealthy || (_starts == 1 && node.Health.IsHealthy) ? "healthy" : Health;
    }
}
