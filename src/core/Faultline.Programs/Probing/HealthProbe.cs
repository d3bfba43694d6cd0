using System.Runtime.CompilerServices;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Runs the health check of a node.</summary>
internal sealed class HealthProbe(Supervisor node, HealthCheck check) : Probe(node, ProbeKind.Health, "health check")
{
    private StrongBox<bool?> _hasPassed = new();
    private Action? _kill;

    public override bool IsWaiting => _hasPassed.Value is null;

    protected override bool IsCostly => true;

    /// <summary>Describes the last failure of a node's health check.</summary>
    public static ProbeFailure FailureOf(Supervisor node) => new(Symptom.Unhealthy, "fails its health check"
        + (node.Commands.LastProbe is [_, ..] said ? $" (\"{Printable.Line(said.Split('\n')[^1])}\")" : ""));

    public override void Restart(TimeSpan now)
    {
        base.Restart(now);
        _kill?.Invoke();
        Abandon();
    }

    protected override void Begin(TimeSpan now)
    {
        var result = _hasPassed = new StrongBox<bool?>(Host.IsUp ? null : false);
        Host.Commands.LastProbe = "";
        _kill = Host.IsUp ? Host.Watch(Host.Commands.StartProbe(check.Command), code => result.Value = code == 0)
            : null;
    }

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        var isLate = _hasPassed.Value is null && waited >= check.Timeout;
        if (isLate)
        {
            _kill!();
            Host.Commands.LastProbe = $"no result within {Duration.Format(check.Timeout)}";
        }

        failure = _hasPassed.Value == true ? null : FailureOf(Host);
        return isLate || _hasPassed.Value is not null;
    }
}
