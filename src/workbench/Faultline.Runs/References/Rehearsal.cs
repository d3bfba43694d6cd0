using System.Collections.Concurrent;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.References;

/// <summary>Runs a workload without faults, and opens branches at any of its steps.</summary>
/// <remarks>Several threads can use it. No result depends on which checkpoints it happens to keep.</remarks>
internal sealed class Rehearsal
{
    /// <summary>Studies are forgotten when they have more values than these together.</summary>
    private const int MaxValuesOfStudies = 2_000_000;

    private readonly ConcurrentDictionary<string, Lazy<OperationStudy>> _studies = [];

    public Rehearsal(Branches branches, string text)
    {
        Branches = branches;
        Text = text;
        Requests = HttpFile.Parse(text);
        Walk = new WorkloadWalk(branches, Requests);
        SideEffects = new SideEffects(Walk, branches);
        Sweeps = new SweepStart(Walk, branches, SideEffects);
    }

    private Rehearsal(Rehearsal usual, Sweep sweep)
    {
        (Branches, Text, Requests) = (usual.Branches, usual.Text, usual.Requests);
        (Walk, SideEffects, Sweeps) = (usual.Walk, usual.SideEffects, usual.Sweeps);
        Sweep = sweep;
    }

    public Branches Branches { get; }

    public BoundCluster Cluster => Branches.Cluster;

    /// <summary>Gets the workload as the file of a run stores it.</summary>
    public string Text { get; }

    public RequestList Requests { get; }

    public WorkloadWalk Walk { get; }

    public SideEffects SideEffects { get; }

    public SweepStart Sweeps { get; }

    /// <summary>Gets the run that serves as all its branches; null if each is restored.</summary>
    public Sweep? Sweep { get; }

    /// <inheritdoc cref="WorkloadWalk.Sent"/>
    public IReadOnlyList<SentStep> Sent => Walk.Sent;

    /// <summary>Gets the same workload for the one write of a sweep.</summary>
    public Rehearsal In(Sweep sweep) => new(this, sweep);

    public Step StepOf(string? name) => Requests[name];

    /// <summary>Gets what an operation does without faults.</summary>
    public OperationStudy Study(Step step) =>
        _studies.GetOrAdd(step.Name, _ => new(() => OperationStudy.Of(this, step))).Value;

    /// <summary>Frees the memory of the studies so far, if they take much. None may be under way.</summary>
    public void TrimStudies()
    {
        var values = _studies.Values.Sum(static study => study.IsValueCreated ? study.Value.Size : 0);
        if (values > MaxValuesOfStudies) _studies.Clear();
    }

    /// <inheritdoc cref="SideEffects.IsWork"/>
    public bool IsWork(MadeCall call) => SideEffects.IsWork(call);

    /// <summary>
    /// Gets whether a table or key is a log or a session, or many operations append to it on the side.
    /// </summary>
    /// <remarks>It is not, for a step that is about it.</remarks>
    public bool IsOnTheSide(string table, Step step) => (LogNames.Includes(table) || SideEffects.IsSideTable(table))
        && !Nouns.WordsOf(step.Operation).Contains(Nouns.Of(table));

    /// <inheritdoc cref="WorkloadWalk.Open"/>
    public Branch Open(Step? step) => Sweep?.Open() ?? Walk.Open(step);

    /// <summary>Lets time pass; in a sweep, only a little.</summary>
    public void Wait(Branch branch, TimeSpan time) => branch.Session.Wait(Sweep?.Shorten(time) ?? time);

    /// <summary>Waits until no service has written anything for some time, but not forever.</summary>
    public void Settle(Branch branch, TimeSpan quiet)
    {
        const int mostWaits = 6;
        var session = branch.Session;
        var last = session.Now;
        quiet = Sweep?.Shorten(quiet) ?? quiet;
        for (var waits = 0; waits < mostWaits && session.Now < last + quiet; waits++)
        {
            session.Wait(last + quiet - session.Now);
            last = session.Calls.Since(last).LastOrDefault(IsWork)?.Time ?? last;
        }
    }

    /// <summary>Logs in again, since a restart may end all sessions.</summary>
    public void LogIn(Branch branch)
    {
        var logins = Requests.Steps.Where(static step => step.IsLogin).ToList();
        var pages = logins.SelectMany(static login => login.Sources).ToHashSet();
        foreach (var step in Requests.Steps.Where(step => step.IsLogin || (step.IsRead && pages.Contains(step.Name))))
            branch.Send(step);
    }

    /// <summary>Reads the pages again from which a step takes its tokens, since those belong to one session.</summary>
    public void ReloadForm(Branch branch, Step step)
    {
        var pages = Sent.Where(sent => sent.Step.IsRead && sent.Reply.IsHtml && step.Sources.Contains(sent.Step.Name));

        // A page that gives the URL may lead to another object by now.
        foreach (var page in pages.ExceptBy(Expressions.SourcesIn(step.Url), static page => page.Step.Name))
            branch.Send(page.Step);
    }
}
