using Faultline.Farm.Coordinating;

namespace Faultline.Farm.Tests;

public sealed class ScheduleTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    private Schedule _schedule = new(counted: 0);

    [Fact]
    public void Results_come_out_in_order_and_once()
    {
        Assert.Equal([0, 1], Exchange("a", wanted: 2));
        Assert.Equal([2, 3], Exchange("b", wanted: 2));

        Exchange("b", done: [2, 3]);
        Assert.Empty(_schedule.Take());
        Exchange("a", done: [0, 1]);
        Exchange("a", done: [0, 1]);

        Assert.Equal([0, 1, 2, 3], _schedule.Take().Select(static result => result.Run));
        Assert.Empty(_schedule.Take());
    }

    [Fact]
    public void The_runs_of_a_silent_worker_go_to_another()
    {
        Exchange("a", wanted: 2);

        _schedule.Expire(Start);
        Assert.Equal([2], Exchange("b", wanted: 1));
        _schedule.Expire(Start.AddSeconds(1));

        Assert.Equal([0, 1, 3], Exchange("b", wanted: 3, held: [2]));
    }

    [Fact]
    public void A_grant_that_never_arrived_is_made_again()
    {
        Exchange("a", wanted: 2);

        Assert.Equal([0, 1], Exchange("a", wanted: 2));
    }

    [Fact]
    public void After_a_restart_workers_keep_what_they_hold()
    {
        _schedule = new Schedule(counted: 10);

        Assert.Equal([10, 13, 15], Exchange("a", wanted: 3, held: [9, 12, 14], done: [8, 11]));
        Assert.Empty(_schedule.Take());
    }

    private List<int> Exchange(string worker, int wanted = 0, int[]? held = null, int[]? done = null) =>
        _schedule.Exchange(new Delivery(worker, [.. (done ?? []).Select(static run => new RunResult(run, 1))], held ?? [], wanted), static _ => true, Start);
}
