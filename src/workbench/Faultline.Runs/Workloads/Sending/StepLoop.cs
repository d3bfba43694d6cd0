using Faultline.Programs.Machines;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Sends steps one after another from within the simulation, for a probe.</summary>
internal abstract class StepLoop(RequestList requests, RequestClient client, NodeId node) : IRequestLoop
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Queue<Step> _due = [];
    private int _pass;

    public NodeId Node => node;

    public bool HasEnded { get; private set; } = true;

    public string? Failure { get; protected set; }

    public bool WasRefused { get; protected set; }

    public bool HasWrongContent { get; protected set; }

    protected RequestClient Client => client;

    public void Begin(Machine machine)
    {
        _due.Clear();
        foreach (var step in BeginPass(requests.Steps)) _due.Enqueue(step);
        client.BeginPass(requests);
        HasEnded = false;
        Failure = null;
        ScheduleNext(machine, ++_pass);
    }

    /// <summary>Chooses the steps of a pass.</summary>
    protected abstract IEnumerable<Step> BeginPass(IReadOnlyList<Step> all);

    /// <summary>Looks at a reply, which is null if the step lacks a value. A failure ends the pass.</summary>
    /// <returns>False to send the step again.</returns>
    protected abstract bool Take(Step step, Reply? reply);

    private void ScheduleNext(Machine machine, int pass)
    {
        HasEnded = Failure is not null || _due.Count == 0;
        if (!HasEnded) machine.After(_due.Peek().Delay.Ticks * Machine.Tick, () => SendNext(machine, pass));
    }

    private void SendNext(Machine machine, int pass)
    {
        if (pass != _pass) return;
        var step = _due.Peek();
        client.ReadMails(step, machine.Outside.Mails);
        if (client.Prepare(step) is not { } request) OnReply(null);
        else _ = new Fetch(machine, request with { Timeout = Patience }, client.CookiesOf(step.User), OnReply);

        void OnReply(Reply? reply)
        {
            if (pass != _pass) return;
            if (reply is not null) client.Take(step, reply);
            if (Take(step, reply)) _due.Dequeue();
            ScheduleNext(machine, pass);
        }
    }
}
