using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>Runs the health check of a host, as a container engine does.</summary>
/// <remarks>After its first success nothing depends on it, so it is not rerun until <see cref="CheckAgain"/>.</remarks>
internal sealed class HealthMonitor(Supervisor host)
{
    private static readonly TimeSpan QuickInterval = TimeSpan.FromSeconds(1);

    private int _failures;
    private bool _hurries;

    /// <summary>Gets whether it keeps checking after a success, because a proxy follows the result.</summary>
    public bool NeverStops { get; init; }

    public bool IsHealthy { get; private set; }

    /// <summary>Gets when the check first passed; null if it never has.</summary>
    public long? PassedAt { get; private set; }

    /// <summary>Gets whether the check has failed too often in a row.</summary>
    public bool IsUnhealthy => _failures >= host.Policy.HealthCheck?.Retries;

    /// <summary>A program of the host has started.</summary>
    public void OnStarted()
    {
        _failures = 0;
        if (host.Policy.HealthCheck is { } health && !IsHealthy) Plan(health);
    }

    /// <summary>Forgets that the host was healthy, and checks that once a second.</summary>
    public void CheckAgain()
    {
        var wasHealthy = IsHealthy;
        (IsHealthy, _hurries) = (false, true);
        if (wasHealthy && host.IsUp && host.Policy.HealthCheck is { } health) Check(health);
    }

    private void Plan(HealthCheck health) => After(
        _hurries ? QuickInterval : host.Uptime < health.StartPeriod ? health.StartInterval : health.Interval,
        () => Check(health));

    private void Check(HealthCheck health)
    {
        var (turn, counts) = (host.Turn, host.Uptime >= health.StartPeriod);
        After(health.Timeout, host.Watch(host.Commands.StartProbe(health.Command), exitCode =>
        {
            if (turn.AreCancelled) return;
            if (exitCode is null) host.Commands.LastProbe = $"no answer within {Duration.Format(health.Timeout)}";
            IsHealthy = exitCode == 0;
            if (IsHealthy) PassedAt ??= host.Host.Machine.Now;
            _failures = IsHealthy ? 0 : _failures + (counts ? 1 : 0);
            if (!IsHealthy || NeverStops) Plan(health);
        }));
    }

    private void After(TimeSpan time, Action action) => host.Turn.After(time.Ticks * Machine.Tick, action);
}
