using Faultline.Programs.Exchanges;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Experiments.Planning;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Holds an actor at a call, lets others run, and releases it. It tells the story as it goes.</summary>
/// <remarks>An actor is a request, its job, or a connection that carries its write onwards.</remarks>
internal sealed class HeldActor : IDisposable
{
    private readonly ScriptedRun _run;
    private readonly DataStory _story;
    private readonly ICallTrap? _hold;
    private int _told;

    /// <summary>Waits for the call of the experiment. Without one, nothing is held.</summary>
    public HeldActor(ScriptedRun run, DataStory story)
        : this(run, story, run.Script.Call is { } call ? run.Session.Hold(call) : null)
    {
    }

    public HeldActor(ScriptedRun run, DataStory story, ICallTrap? hold)
    {
        _run = run;
        _story = story;
        _hold = hold;
        Start = run.Session.Now;
    }

    /// <summary>Gets when the hold was set.</summary>
    public TimeSpan Start { get; }

    /// <summary>Gets for how long the actor was held, once it is released.</summary>
    public TimeSpan Duration { get; private set; }

    /// <summary>Gets the calls that others have made meanwhile, once it is released.</summary>
    public List<MadeCall> Between { get; private set; } = [];

    private TimeSpan CaughtAt { get; set; }

    private Session Session => _run.Session;

    /// <summary>Lets the actor run to its call.</summary>
    /// <returns>False if it does not get there.</returns>
    public bool Catch()
    {
        if (_hold is not null && !Session.WaitFor(() => _hold.HasCaught, _run.Study.Patience)) return false;
        CaughtAt = Session.Now;
        _story.Tell(TakeCalls(), request: 1, "held");
        return true;
    }

    /// <summary>Sends a request, and lets it run until it ends or blocks.</summary>
    /// <param name="request">The request.</param>
    /// <param name="awaitsItsJob">Whether its own job gets some time too.</param>
    public Fetch Meet(NodeRequest request, bool awaitsItsJob)
    {
        var fetch = _run.Branch.Begin(request);
        _story.Tell(2, request);
        if (_hold is not null)
            Session.WaitFor(() => fetch.Reply is not null && !awaitsItsJob, _run.Study.PatienceWithPartner(Session));
        Between = TakeCalls();
        _story.Tell(Between, request: 2);
        if (fetch.Reply is { } reply) _story.Tell(2, reply);
        return fetch;
    }

    /// <summary>Lets only the rest of the project run.</summary>
    public void Wait(TimeSpan time)
    {
        Session.Wait(CaughtAt + time - Session.Now);
        Between = TakeCalls();
        _story.Tell(Between, request: 2);
    }

    public void Release()
    {
        if (_hold is null) return;
        Duration = Session.Now - CaughtAt;
        Session.Release(_hold);
        _story.Tell(1, "the held call arrives");
    }

    /// <summary>Gets the calls that the story does not have yet.</summary>
    public List<MadeCall> TakeCalls()
    {
        var calls = _run.Study.CallsSince(Session, Start)[_told..];
        _told += calls.Count;
        return calls;
    }

    public void Dispose()
    {
        if (_hold is not null) Session.Release(_hold);
    }
}
