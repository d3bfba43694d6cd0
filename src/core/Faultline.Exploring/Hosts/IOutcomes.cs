namespace Faultline.Exploring.Hosts;

/// <summary>Knows what steps of hosts lead to.</summary>
internal interface IOutcomes
{
    /// <summary>What a step can lead to: several outcomes if it depends on random numbers, and none if it is not known yet.</summary>
    HostOutcome[] Of(int host, in HostStep step, int time);
}

/// <summary>A step from a state of a host.</summary>
/// <param name="Host">The state of the host.</param>
/// <param name="Step">The step.</param>
/// <param name="Time">The number of the time.</param>
internal readonly record struct StepAt(int Host, HostStep Step, int Time)
{
    /// <summary>A number that only steps with the same outcomes share.</summary>
    public ulong Key
    {
        get
        {
            var kind = Step.Kind == StepKind.Duplicate ? StepKind.Message : Step.Kind;
            var crash = (2 * Step.CrashAt) + (Step.KeepsWrites ? 1 : 0);
            Invariant.Holds(
                Host < 1 << 22 && Step.Number < 1 << 22 && crash < 1 << 6 && Time < 1 << 11,
                $"the states of hosts, packets and times can be numbered: {Host}, {Step.Number}, {crash}, {Time}");
            return ((ulong)Host << 42) | ((ulong)Step.Number << 20) | ((ulong)Time << 9) | ((ulong)crash << 3) | (ulong)kind;
        }
    }
}
