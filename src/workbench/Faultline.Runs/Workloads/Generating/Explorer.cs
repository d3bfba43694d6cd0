using Faultline.Programs.Http;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Tries requests on a branch of a project, and collects those that belong in its workload.</summary>
/// <param name="branches">Opens the branches.</param>
/// <param name="given">The variables of the user's own requests.</param>
/// <param name="spent">Gets the share of the time for generating that has passed.</param>
internal sealed class Explorer(Branches branches, RequestList given, Func<double> spent) : IDisposable
{
    public const int MaxRequests = 6_000, MaxUndos = 200;

    private static readonly TimeSpan MailPatience = TimeSpan.FromSeconds(65);

    private readonly HashSet<string> _names = [.. given.Steps.Select(static step => step.Name)];
    private readonly List<Step> _kept = [], _added = [];
    private Branch? _branch;
    private (Checkpoint? Moment, int Steps) _saved;
    private int _requests, _undos;

    public BoundCluster Cluster => branches.Cluster;

    public Branches Branches => branches;

    public SampleValues Values { get; } = new();

    public Reach Reach { get; } = new(branches.Cluster);

    /// <summary>Gets whether it has reached one of its limits. It then sends nothing more.</summary>
    public bool IsExhausted { get; private set; }

    /// <summary>Gets whether a stage has ended early, to leave time for the later ones.</summary>
    public bool IsHurried { get; private set; }

    /// <summary>Gets the steps that make the state, then the reads, then the steps that run alone.</summary>
    public IEnumerable<Step> Steps =>
        _kept.Where(static step => step is not { IsGenerated: true, IsAlone: true, IsSetup: true })
        .Concat(_added.OrderBy(static step => step.IsAlone));

    /// <summary>Gets whether a step that runs alone was kept, and has not been undone yet.</summary>
    public bool HasUnkeptEffect { get; private set; }

    public RequestClient Client => Branch.Client;

    private Branch Branch => _branch ??= Restore();

    /// <summary>Gets whether a stage must end, because a share of the time has passed.</summary>
    public bool IsPast(double share)
    {
        var isPast = spent() > share;
        IsHurried |= isPast;
        return isPast;
    }

    /// <summary>Uses a source of requests. If it fails, the steps that it has kept until then stay.</summary>
    public void Try(string source, Action use)
    {
        if (!RequestSource.Try(source, use, Reach.Gaps)) Undo();
    }

    /// <summary>Gets what a node has printed so far.</summary>
    public string LogOf(NodeId node) => Branch.Run.Record.Log.Logs.Texts.GetValueOrDefault($"{node}", "");

    /// <summary>Waits for a mail to an address, which a job may send.</summary>
    /// <returns>The mail, and the time that has passed; null if none comes.</returns>
    public (MailText Mail, TimeSpan Delay)? AwaitMail(string address)
    {
        var session = Branch.Session;
        var start = session.Now;
        var hasCome = session.WaitFor(() => MailText.LatestTo(address, session.Mails) is not null, MailPatience);
        return hasCome ? (MailText.LatestTo(address, session.Mails)!, session.Now - start) : null;
    }

    /// <summary>Gets the first rows of a table in the database to which a call went.</summary>
    public List<List<(string Name, string Value)>> ReadRows(MadeCall call, string table, int count)
    {
        var rows = SqlClient.IsPlain(table) ? new SqlClient(Cluster, call).Read(Branch.Session, [table], count) : null;
        return [.. (rows ?? []).Select(static row => row.Fields.ToList())];
    }

    /// <summary>Gets a name for the next step of an operation, such as <c>postOrder2</c>.</summary>
    public string NameFor(string operation)
    {
        var words = operation.Split(' ', '/').Where(static part => !part.StartsWith('{')).SelectMany(Nouns.WordsOf);
        var name = words.First() + string.Concat(
            words.Skip(1).TakeLast(2).Select(static word => char.ToUpperInvariant(word[0]) + word[1..]));
        var number = 1;
        while (_names.Contains($"{name}{number}")) number++;
        return $"{name}{number}";
    }

    /// <summary>Makes sure that no other step gets the name of one that may be kept later.</summary>
    public Step Reserve(Step step)
    {
        _names.Add(step.Name);
        return step;
    }

    public SentStep Send(Step step)
    {
        IsExhausted |= step.IsGenerated && (++_requests > MaxRequests || _undos > MaxUndos || IsPast(1));
        if (IsExhausted) return new SentStep(step, null, new Reply(0, "generating has reached its limit"), []);
        var start = Branch.Session.Now;
        var sent = Branch.Send(step);
        if (sent.Reply.Status == 500) sent = sent with { Log = Complaints.Find(Branch, Cluster, sent.Servers, start) };
        Branch.Session.Calls.Clear();
        Reach.Trace(sent);
        var hasKilledServer = sent is { Reply.Status: 0, Request.Node: var node } && !Branch.Session.IsUp(node);
        if (Branch.Session.HasEnded || hasKilledServer) Undo();
        return Queries.IsProven(sent) ? sent with { Step = step with { IsQuery = true } } : sent;
    }

    /// <summary>Sends a step as a stranger, without cookies and credentials.</summary>
    public Reply SendAnonymously(Step step)
    {
        var headers = step.Headers.Where(static header => !HeaderNames.IsCredential(header.Name));
        return Client.Prepare(step with { Headers = [.. headers] }) is { } request
            ? Branch.Session.Await(Branch.Session.Begin(request, new CookieJar()))
            : SentStep.NotSent;
    }

    /// <summary>Makes a step that was just sent a part of the state on which all later ones build.</summary>
    public void Keep(Step step)
    {
        HasUnkeptEffect |= step.IsAlone;
        _kept.Add(step);
        _names.Add(step.Name);
    }

    public bool IsKept(Step step) => _kept.Exists(kept => kept.Name == step.Name);

    /// <summary>Adds a read, or a step that runs alone, to the end of the workload.</summary>
    public void Add(Step step)
    {
        if (step is { IsRead: true, IsAlone: false } && _added.Exists(IsSameRead)) return;
        _added.Add(step);
        _names.Add(step.Name);

        bool IsSameRead(Step other) => other.IsRead && other.Url == step.Url && other.Body == step.Body;
    }

    /// <summary>Puts a request in the place of the added step with its name.</summary>
    public void Replace(Step step, SentStep sent)
    {
        _added[_added.FindIndex(added => added.Name == step.Name)] = step;
        Reach.Describe(sent);
    }

    /// <summary>Keeps the writes and logins that some work keeps only if it succeeds.</summary>
    public bool KeepIf(Func<bool> succeeds)
    {
        var (count, saved) = (_kept.Count, _saved);
        if (succeeds()) return true;

        // Objects refer to the listings.
        var listings = _kept.Skip(count).Where(static step => step is { IsRead: true, IsLogin: false, User: "" })
            .ToList();
        if (listings.Count == _kept.Count - count) return false;
        _kept.RemoveRange(count, _kept.Count - count);
        _kept.AddRange(listings);
        _saved = saved;
        Undo();
        return false;
    }

    /// <summary>
    /// Takes kept steps out of the state if something works without them, and no other step needs them.
    /// </summary>
    /// <remarks>They stay in their places, where <see cref="Promote"/> lets them run alone.</remarks>
    public bool DropIf(IReadOnlyList<Step> steps, Func<bool> works)
    {
        var names = steps.Select(static step => step.Name).ToHashSet();
        var places = Enumerable.Range(0, _kept.Count).Where(index => names.Contains(_kept[index].Name)).ToList();
        if (places.Count == 0 || _kept.Exists(step => step.Sources.Any(names.Contains))) return false;

        var saved = _saved;
        if (places[0] < saved.Steps) _saved = default;
        places.ForEach(index => _kept[index] = _kept[index] with { IsAlone = true });
        Undo();
        var hasWorked = works();
        if (!hasWorked)
        {
            places.ForEach(index => _kept[index] = _kept[index] with { IsAlone = false });
            _saved = saved;
        }

        Undo();
        return hasWorked;
    }

    /// <summary>Tries a write before the first of some kept steps. If it works, it runs alone in that place.</summary>
    /// <returns>Null if none of them is kept.</returns>
    public SentStep? KeepAloneBefore(Step write, IReadOnlySet<string> later)
    {
        var place = _kept.FindIndex(step => later.Contains(step.Name));
        if (place < 0) return null;
        var (rest, saved) = (_kept[place..], _saved);
        _kept.RemoveRange(place, rest.Count);
        if (place < saved.Steps) _saved = default;
        Undo();
        var sent = Send(write);
        if (sent.HasWorked) _kept.Add(sent.Step with { IsAlone = true, IsSetup = false });
        _kept.AddRange(rest);
        _saved = sent.HasWorked && place < saved.Steps ? (saved.Moment, saved.Steps + 1) : saved;
        Undo();
        return sent;
    }

    /// <summary>Lets the first kept step of an operation be tested, because it does not work later on.</summary>
    public void Promote(string operation)
    {
        var index = _kept.FindIndex(step => step.Operation == operation && step is { IsLogin: false, User: "" });
        if (index >= 0) _kept[index] = _kept[index] with { IsSetup = false };
    }

    /// <summary>Gives the branch away. The next request has the state that the kept steps make.</summary>
    public Branch Fork()
    {
        var forked = Branch;
        _branch = null;
        return forked;
    }

    /// <summary>Returns to the state that the kept steps make.</summary>
    public void Undo()
    {
        _undos++;
        HasUnkeptEffect = false;
        Dispose();
    }

    public void Dispose()
    {
        _branch?.Dispose();
        _branch = null;
    }

    private Branch Restore()
    {
        var resumed = branches.Resume(_saved.Moment);
        var missing = _kept.Skip(resumed is null ? 0 : _saved.Steps).Where(static step => !step.IsAlone).ToList();
        var branch = _branch = resumed ?? branches.Open(given);
        missing.ForEach(step => branch.Send(step));
        if (missing.Count > 0) _saved = (branch.Rest(TimeSpan.FromSeconds(3), saves: true), _kept.Count);
        return branch;
    }
}
