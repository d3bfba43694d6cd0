using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Forms;

namespace Faultline.Workbench.References;

/// <summary>Knows where the effects of one operation may show, and looks there.</summary>
internal sealed class DataObserver
{
    private const int MaxNearReads = 8, MaxNearPages = 3, MaxReadsOfTable = 3, MaxReads = 18, MaxKept = 8;

    /// <summary>A search among the other reads takes at most so many, with so much counted work.</summary>
    private const int MaxFarReads = 60, WorkOfFarReads = 20_000;

    private readonly Rehearsal _rehearsal;
    private readonly Step _step;
    private readonly List<(DataView View, Step Step)> _reads = [];
    private readonly List<SentStep> _farReads = [];
    private readonly HashSet<NodeId> _callees, _mocks;

    /// <summary>The requests that it makes to other services without any fault.</summary>
    private readonly HashSet<string> _usualRequests;

    /// <summary>The reads of the first two objects. A failed request may have made one with the same id.</summary>
    private readonly List<(DataView View, NodeRequest Request)> _guesses = [];

    private readonly Dictionary<DataView, NodeId> _servers = [];
    private readonly List<SqlTables> _tables;
    private readonly SqliteTables _sqlite;
    private Func<string, bool> _keepsTable = static _ => true;

    /// <param name="rehearsal">The workload.</param>
    /// <param name="sent">The operation, with all calls until it had settled.</param>
    /// <param name="replies">Its replies when it is sent twice.</param>
    /// <param name="client">The user who has sent it.</param>
    public DataObserver(Rehearsal rehearsal, SentStep sent, IReadOnlyList<Reply> replies, RequestClient client)
    {
        _rehearsal = rehearsal;
        _step = sent.Step;
        var writes = sent.Calls.Where(rehearsal.IsWork).ToList();
        _tables = SqlTables.Of(rehearsal.Cluster, writes);
        _sqlite = new SqliteTables(writes);
        var requests = writes.Where(call => call.IsDeliveredMail || (call.Http is not null && !sent.IsRelay(call)));
        _callees = [.. requests.Select(static call => call.Point.Callee)];
        _usualRequests = [.. requests.Select(static call => call.Name)];
        _mocks = [.. _callees.Except(sent.Calls.Select(static call => call.Point.Caller))];
        ChooseReads(sent.Request!, sent.Reply, writes, client);
        foreach (var read in rehearsal.Requests.Steps.Where(IsOfNewObject).DistinctBy(static read => read.Url).Take(3))
        {
            var view = new DataView(ViewKind.NewObjects, read.Operation) { IsDirect = true };
            _reads.Insert(0, (view, read));
            _guesses.AddRange(RequestsFor(read, replies, client).Select(request => (view, request)));
        }
    }

    public IReadOnlyList<(DataView View, Step Step)> Reads => _reads;

    /// <summary>Gets whether users or outside services see an effect of the operation, outside of logs.</summary>
    public bool SeesEffects { get; private set; }

    /// <summary>Drops the guesses that show something although the operation was never sent.</summary>
    public void CheckGuesses(Branch branch) => _guesses.RemoveAll(guess => branch.Send(guess.Request).IsSuccess);

    /// <summary>Drops the reads that are the same whether or not the operation was sent.</summary>
    public void KeepReads(IReadOnlyCollection<DataView> changed) =>
        _reads.RemoveAll(read => !changed.Contains(read.View));

    /// <summary>Keeps only the nearest reads that the operation changes.</summary>
    public void Narrow(IReadOnlyCollection<DataView> changed, Observation sample)
    {
        KeepReads(changed);
        _sqlite.Narrow(changed);
        if (_reads.Count > MaxKept) _reads.RemoveRange(MaxKept, _reads.Count - MaxKept);
        SeesEffects = changed.Any(static view => view is { Kind: not ViewKind.Table, IsOnTheSide: false });

        // A mock that shows its state knows best which requests were only repetitions.
        _mocks.ExceptWith(_reads.Select(read => _servers.GetValueOrDefault(read.View)));
        _mocks.ExceptWith(
            sample.Calls.Where(read => changed.Contains(read.View)).Select(static read => read.Call.Point.Callee));
    }

    /// <summary>Adds the reads that it has not chosen, first those that share words with the operation.</summary>
    /// <returns>Whether there are any.</returns>
    public bool Widen(NodeRequest write)
    {
        var own = NounsOf(_step);
        var harmless = _farReads.Where(static read => !read.Step.IsDeletion && !OperationNames.IsHazard(read.Step.Key));
        var ordered = harmless.OrderByDescending(read => NounsOf(read.Step).Intersect(own).Count()).Take(MaxFarReads);
        var (count, work) = (_reads.Count, 0L);
        foreach (var read in ordered.TakeWhile(_ => work < WorkOfFarReads))
        {
            work += read.Work;
            Add(read, write);
        }

        return _reads.Count > count;
    }

    /// <summary>Drops all reads, and the rows of some tables.</summary>
    public void KeepOnlyRows(Func<string, bool> keepsTable)
    {
        KeepReads([]);
        _keepsTable = keepsTable;
    }

    /// <summary>Leaves out what it no longer observes.</summary>
    public Observation Restrict(Observation data) => data with { Records = [.. data.Records.Where(IsObserved)] };

    /// <summary>Sends the reads, and counts what mocks have received since a time.</summary>
    /// <param name="branch">The branch.</param>
    /// <param name="start">The time of the first request.</param>
    /// <param name="replies">The replies to the operation so far.</param>
    public Observation Observe(Branch branch, TimeSpan start, IReadOnlyList<Reply> replies)
    {
        var records = new List<DataRecord>();
        var calls = new List<(DataView, MadeCall)>();
        var failed = new List<DataView>();
        foreach (var (view, step) in _reads)
        {
            var before = branch.Session.Now;
            foreach (var reply in Read(branch, view, step, replies))
            {
                records.AddRange(DataRecords.Of(view, reply));
                if (reply.IsFailure || Page.StatusOf(reply) is 429 or 500 || Site.IsDenial(reply)) failed.Add(view);
            }

            calls.AddRange(branch.Session.Calls.Since(before).Select(call => (view, call)));
        }

        var received = branch.Session.Calls.Since(start)
            .Where(call => _callees.Contains(call.Point.Callee) && _rehearsal.IsWork(call));
        records.AddRange(OutsideEffects.In(received, ViewOf).Where(IsObserved));
        return new Observation(records) { Calls = calls, Failed = failed };
    }

    /// <summary>Adds the rows of the written tables, if all can be read. A sweep has only the changed rows.</summary>
    public Observation WithRows(Branch branch, Observation data)
    {
        var rows = _rehearsal.Sweep is { } sweep
            ? [sweep.ReadRows(branch, ViewOf).FindAll(IsObserved)]
            : _tables.ConvertAll(tables => tables.Read(branch.Session, ViewOf));
        if (!_sqlite.IsEmpty) rows.Add(_sqlite.Read(branch.Session, ViewOf));
        if (rows.Count == 0 || rows.Contains(null)) return data;
        return data with { Records = [.. data.Records, .. rows.SelectMany(static some => some!)], HasRows = true };
    }

    /// <inheritdoc cref="SqlTables.SkipIds"/>
    public void SkipIds(Branch branch) => _tables.ForEach(tables => tables.SkipIds(branch.Session));

    /// <summary>A request that no reference makes, such as a refund, counts at any service.</summary>
    private bool IsObserved(DataRecord record) => record.View.Kind switch
    {
        ViewKind.Table => !_sqlite.HasDropped(record.View) && _keepsTable(record.View.Name),
        ViewKind.Outside =>
            !_usualRequests.Contains(record.Path) || _mocks.Any(mock => ViewOf(mock).Name == record.View.Name),
        _ => _reads.Exists(read => read.View == record.View),
    };

    private DataView ViewOf(NodeId mock) =>
        new(ViewKind.Outside, _rehearsal.Cluster.ServiceOf(mock)) { IsOfCallee = true };

    private DataView ViewOf(string table) =>
        new(ViewKind.Table, table) { IsOnTheSide = _rehearsal.IsOnTheSide(table, _step) };

    /// <summary>Each look with such a read, as with a link that refreshes a feed, would change the data.</summary>
    private bool ChangesRows(SentStep read) => read.Step.IsGenerated && read.Calls.Any(call =>
        call is { IsSql: true, Access: DataAccess.Writes } && read.Servers.Contains(call.Point.Caller)
        && _rehearsal.IsWork(call) && !_rehearsal.IsOnTheSide(call.SubjectOf() ?? "", read.Step));

    private static (NodeId, string, string) KeyOf(NodeRequest read) => (read.Node, read.Http.Target, read.Http.Body);

    /// <summary>Gets an ending such as <c>#order(7)</c>, which tells the reads of one target apart.</summary>
    private static string ProcedureOf(SentStep read)
    {
        if (read.Step.Procedure is not { } name) return "";
        var variables = JsonText.Parse(read.Request!.Http.Body)?.Member("variables");
        var values = variables is { } given ? JsonText.Leaves(given).Select(static leaf => leaf.Value).ToList() : [];
        return values.Count == 0 ? $"#{name}" : $"#{name}({string.Join(", ", values)})";
    }

    /// <summary>Gets the words of an operation, without those of a query that only name its parameters.</summary>
    private static List<string> NounsOf(Step step)
    {
        var parts = step.Operation.Split(' ', '/', '?', '&', '#').Skip(1).Select(static part => part.Split('=')[^1]);
        return [.. parts.SelectMany(Nouns.WordsOf).Select(Nouns.Of)];
    }

    private static bool IsLoginPage(Reply reply) => reply.IsSuccess && Site.IsDenial(reply);

    private bool IsOfNewObject(Step read) =>
        read.IsRead && Expressions.SourcesIn(read.Url + read.Body).Contains(_step.Name);

    private List<NodeRequest> RequestsFor(Step read, IEnumerable<Reply> replies, RequestClient client)
    {
        var requests = new List<NodeRequest>();
        foreach (var reply in replies)
        {
            client.Take(_step, reply);
            if (client.Prepare(read) is { } request) requests.Add(request);
        }

        return [.. requests.DistinctBy(KeyOf)];
    }

    private IEnumerable<Reply> Read(Branch branch, DataView view, Step step, IReadOnlyList<Reply> replies)
    {
        if (view.Kind != ViewKind.NewObjects)
            return [branch.Client.Prepare(step) is { } request ? branch.SendPatiently(request) : SentStep.NotSent];

        var own = RequestsFor(step, replies, branch.Client);
        var guessed = _guesses.Where(guess => guess.View == view).Select(static guess => guess.Request)
            .ExceptBy(own.Select(KeyOf), KeyOf);
        return
        [
            .. own.Select(branch.SendPatiently), .. guessed.Select(branch.Send).Where(static reply => reply.IsSuccess),
        ];
    }

    /// <summary>
    /// Takes the pages around a form, the reads with the nearest paths, and the nearest of each written table or key.
    /// </summary>
    private void ChooseReads(NodeRequest write, Reply reply, List<MadeCall> writes, RequestClient client)
    {
        var following = _rehearsal.Requests.Steps.SkipWhile(step => step.Name != _step.Name).Skip(1)
            .TakeWhile(static step => step is { IsRead: true, IsAlone: true })
            .Select(static step => new SentStep(step, null, new(200, ""), []));
        var candidates = following.Concat(_rehearsal.Sent)
            .Where(sent =>
                sent is { Step.IsRead: true, Reply: { IsFailure: false, IsCut: false } } && !IsOfNewObject(sent.Step))
            .Where(sent => !ChangesRows(sent) && !IsLoginPage(sent.Reply))
            .Where(static sent => sent.Step is { IsLogin: false, User: "", NeedsMail: false })
            .Select(sent => sent with { Request = client.Prepare(sent.Step) })
            .Where(static sent => sent.Request is not null)
            .DistinctBy(static sent => KeyOf(sent.Request!))
            .OrderByDescending(sent => NearnessOf(sent, write)).ToList();
        var near = candidates.Take(
            candidates.Count <= MaxReads ? MaxReads : candidates[0].Reply.IsHtml ? MaxNearPages : MaxNearReads);
        var ofTables = writes.Select(CallEffects.SubjectOf).OfType<string>().Distinct()
            .Where(table => !_rehearsal.IsOnTheSide(table, _step))
            .SelectMany(table => candidates.Where(sent => sent.Calls.Any(call => call.SubjectOf() == table))
                .OrderBy(sent => !Nouns.WordsOf(table).Select(Nouns.Of).Contains(Nouns.OfRoute(sent.Step.Operation)))
                .Take(MaxReadsOfTable));
        var first = candidates.Where(sent => IsAroundForm(sent, reply)).Take(2).Union(candidates.Take(2));
        var chosen = first.Union(ofTables.Take(MaxReads - 6)).Union(near).Take(MaxReads).ToList();
        foreach (var sent in chosen) Add(sent, write);
        _farReads.AddRange(candidates.Except(chosen));
    }

    /// <summary>Gets whether a read is the page with the operation's form, or the one to which that leads.</summary>
    private bool IsAroundForm(SentStep read, Reply reply) => read.Reply.IsHtml
        && (_step.Sources.Contains(read.Step.Name)
            || (reply.IsRedirected && SiteMap.RouteOf(reply.Url) == SiteMap.RouteOf(read.Reply.Url)));

    /// <summary>Counts the shared beginning of two paths, and the objects that both requests name.</summary>
    private double NearnessOf(SentStep read, NodeRequest write)
    {
        var path = read.Step.SegmentsOf(read.Request!.Http.Target);
        var shared = path.AsSpan().CommonPrefixLength(_step.SegmentsOf(write.Http.Target));
        var objects = read.Step.Objects.ToList();
        var isSpecial = !read.Step.IsGenerated || _callees.Contains(read.Request.Node);
        return shared + objects.Intersect(_step.Objects).Count() - (0.6 * (path.Length - shared))
            - objects.Except(_step.Objects).Count() + (isSpecial ? 3 : 0);
    }

    private void Add(SentStep read, NodeRequest write)
    {
        var (node, _, http) = read.Request!;
        var path = read.Step.SegmentsOf(http.Target);
        var shared = path.AsSpan().CommonPrefixLength(_step.SegmentsOf(write.Http.Target));
        var server = node == write.Node ? "" : $"{http.Url.Scheme}://{_rehearsal.Cluster.NameOf(node)}";
        var name = $"{http.Method} {server}{http.Target}{ProcedureOf(read)}";
        var subject = read.Step.Procedure ?? SiteMap.RouteOf(http.Target).TrimEnd('/').Split('/')[^1];
        var view = new DataView(read.Reply.IsHtml ? ViewKind.Page : ViewKind.Read, name)
        {
            IsDirect = !read.Step.IsGenerated || (shared == path.Length && shared > 0)
                || (read.Step.Key.EndsWith('*') && _step.Objects.Contains(read.Step.Objects.LastOrDefault())),
            IsOnTheSide = read.Step.IsGenerated && _rehearsal.IsOnTheSide(subject, _step),
            IsStatistics = read.Step.IsGenerated && LogNames.IsOfStatistics(subject),
            IsOfCallee = _callees.Contains(node),
        };
        _reads.Add((view, read.Step));
        _servers[view] = node;
    }
}
