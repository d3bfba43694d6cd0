namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>Turns a duel into requests and faults. Times are milliseconds.</summary>
internal sealed class DuelWriter(Duel duel, Schedule run, Clients clients, Conduct conduct)
{
    private const int SlowWave = 700, Restart = 10, Retries = 600, Election = 3_500, Rest = 400;

    private readonly Quorums _quorums = Quorums.Draw(run);
    private readonly int _wave = duel.IsSlow ? SlowWave : Conduct.Hop;

    private NodeId Shared => _quorums.Shared;

    public void Write()
    {
        var first = new Party(duel.First, _quorums.Left, _quorums.Right, Shared);
        var second = new Party(duel.Second, _quorums.Right, _quorums.Left, Shared);
        if (first.Asked == second.Asked && first.Turn.PowerLoss is not null) RestartShared();
        clients.Prepare(new[] { first.Asked, second.Asked }.Distinct());

        run.Cut(first.Side, second.Side, TimeOf(first) + TimeOf(second) + ResumeTimeOf(first) + ResumeTimeOf(second));
        Play(first, untilResumed: TimeOf(second));
        Play(second, untilResumed: ResumeTimeOf(first));
        clients.Glance(first.Asked);
        Resume(first);
        Resume(second);
        AskWithout(run.OneIn(2) ? first : second);
    }

    /// <summary>A counter that is not saved repeats itself only if both lives of a node are equally young.</summary>
    private void RestartShared()
    {
        run.Stop([Shared], Outage.PowerLoss, 1);
        run.Wait(conduct.IsRestless ? Election : Rest);
    }

    private void Play(Party party, int untilResumed)
    {
        var turn = party.Turn;
        run.Cut([Shared], party.Others, TimeOf(party));
        if (turn.FirstWave > 1) run.Cut([Shared], party.Side, (turn.FirstWave - 1) * _wave);
        if (turn.Duplicates) run.Duplicate(100, turn.LastWave * _wave);
        clients.Change(party.Asked);

        for (var wave = 1; wave < turn.LastWave; wave++)
        {
            AimPowerLoss(party, wave);
            run.Wait(_wave);
        }

        AimPowerLoss(party, turn.LastWave);
        var remaining = TimeFrom(party, turn.LastWave);
        if (Resumes(party)) run.HoldBetween(party.Side, [Shared], remaining + untilResumed);
        else run.Cut([Shared], party.Side, remaining);
        run.Wait(remaining);
    }

    private void AimPowerLoss(Party party, int wave)
    {
        if (party.Turn.PowerLoss is not { } point || wave != (duel.IsSlow ? 1 : point.Wave)) return;
        var outage = point is DiskPoint ? Outage.PowerLoss.Untidy(run.Random) : Outage.PowerLoss;
        run.Reboot(Shared, outage, TimeFrom(party, wave), point.At(Shared, party.Side[0]));
    }

    /// <summary>The held messages arrive, and the waves before the response follow. The next one is lost.</summary>
    private void Resume(Party party)
    {
        if (!Resumes(party)) return;
        run.Cut([Shared], party.Others, ResumeTimeOf(party));
        run.Wait(ResumeTimeOf(party) - _wave);
        run.Cut([Shared], party.Side, _wave);
        run.Wait(_wave);
    }

    private void AskWithout(Party party)
    {
        NodeId[] away = party.Turn.IsAtShared ? [Shared] : party.Side;
        var hadOutage = (duel.First.PowerLoss ?? duel.Second.PowerLoss) is not null;
        var time = conduct.IsRestless && (duel.IsSlow || hadOutage) ? Election : Retries;
        run.Isolate(away, time);
        clients.Look(run.Random.Pick([.. run.Nodes.Except(away)]));
        run.Wait(time + Rest);
    }

    private bool Resumes(Party party) => party.Turn.Resumes && party.Turn.LastWave < conduct.Waves;

    private int TimeOf(Party party) => TimeFrom(party, wave: 1);

    /// <summary>Gets the time from the start of a wave to the end of its turn.</summary>
    private int TimeFrom(Party party, int wave) =>
        ((party.Turn.LastWave - wave + 1) * _wave) + (party.Turn.PowerLoss is null ? 0 : Restart);

    private int ResumeTimeOf(Party party) => Resumes(party) ? (conduct.Waves - party.Turn.LastWave + 1) * _wave : 0;

    /// <summary>A turn with its nodes.</summary>
    private sealed record Party(Turn Turn, NodeId[] Side, NodeId[] Others, NodeId Shared)
    {
        public NodeId Asked => Turn.IsAtShared ? Shared : Side[0];
    }
}
