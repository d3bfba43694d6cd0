using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Recording;

/// <summary>
/// Gives a recording the shape of a generated workload: a state, a few reads for each route, and each write alone.
/// </summary>
/// <remarks>One chain would be sent again up to each write, which costs the square of its length.</remarks>
internal sealed class RecordingPlan
{
    /// <summary>A shorter recording stays a chain, in which each write has just the state that it had.</summary>
    private const int LongestChain = 24;

    private const int CreationsOfKind = 2, ReadsOfRoute = 2, MaxReads = 150;

    /// <summary>The steps that have worked, in their order.</summary>
    private readonly List<Step> _steps;

    private readonly Dictionary<string, Step> _named;

    /// <summary>The first write that has sent each text by which later steps may name its object.</summary>
    private readonly Dictionary<string, Step> _authors = [];

    private readonly Dictionary<string, List<Step>> _needs = [];
    private readonly HashSet<string> _state = [], _logins = [];

    /// <param name="recorded">The steps, each with its <see cref="Step.Recorded"/> reply.</param>
    public RecordingPlan(IReadOnlyList<Step> recorded)
    {
        var tracks = recorded.Where(static step => !step.IsRead).ToLookup(IsTracking);
        Tracking = tracks[false].Any() ? [.. tracks[true].Select(static step => step.Operation).Distinct()] : [];
        _steps = [.. recorded.Where(step => MayMatter(step) && !Tracking.Contains(step.Operation))];
        _named = _steps.ToDictionary(static step => step.Name);
        _steps.ForEach(FindNeeds);

        KeepSession();
        var writes = _steps.Where(IsTested).GroupBy(static step => step.Key).ToList();
        foreach (var same in writes)
            foreach (var creation in same.Where(write => Creates(write) && !IsReactive(write)).Take(CreationsOfKind))
                Keep(creation);
        Writes = [.. writes.Select(ExamplesOf).OrderBy(static examples => examples[0].IsDeletion)];
        foreach (var example in Writes.SelectMany(static examples => examples)) _needs[example.Name].ForEach(Keep);
        KeepEarlierActions();
        Reads = ChooseReads();
    }

    /// <summary>Gets the steps that log in, and that make what the others need.</summary>
    public List<Step> State =>
    [
        .. _steps.Where(step => _state.Contains(step.Name))
            .Select(step => step with { IsSetup = true, IsLogin = _logins.Contains(step.Name) }),
    ];

    public List<Step> Reads { get; }

    /// <summary>Gets the requests to try for each operation that writes, with the best one first.</summary>
    public List<List<Step>> Writes { get; }

    /// <summary>Gets the operations that are left out because they only seem to track the user.</summary>
    public List<string> Tracking { get; }

    public static bool IsWorthMaking(IReadOnlyList<Step> steps) =>
        steps.Count > LongestChain && steps.All(static step => step.Recorded is not null);

    /// <summary>Gets the texts that a step has made up, and that no earlier one has.</summary>
    public List<string> OwnTextsOf(Step step) =>
        [.. MadeUpIn(step).Where(text => _authors.GetValueOrDefault(text)?.Name == step.Name)];

    /// <summary>Gets the names of the steps that were recorded after one.</summary>
    public HashSet<string> After(Step step) =>
        [.. _steps.SkipWhile(other => other.Name != step.Name).Skip(1).Select(static other => other.Name)];

    /// <summary>Takes each value that the replay lacks from the recording, unless it is a secret.</summary>
    /// <remarks>One failed step would else take all with it that have only met an older object there.</remarks>
    /// <param name="step">The step.</param>
    /// <param name="isLacking">Says whether an expression has no value.</param>
    public Step WithRecordedValues(Step step, Func<string, bool> isLacking)
    {
        return step with { Url = Expressions.Replace(step.Url, Find), Body = Expressions.Replace(step.Body, Find) };

        string? Find(string expression)
        {
            if (expression.Split(Expressions.Response, 2) is not [var source, var place]) return null;
            if (!isLacking(expression) || !_named.TryGetValue(source, out var earlier)) return null;
            var value = RequestClient.ValueIn(ReplyOf(earlier), place);
            var isPlain = value?.All(static letter => char.IsAsciiLetterOrDigit(letter) || "-_.:".Contains(letter));
            var isOfJson = place.StartsWith("body.$", StringComparison.Ordinal);
            return isPlain == true && isOfJson && !TokenNames.Includes(place.Split('.')[^1]) ? value : null;
        }
    }

    /// <summary>Gets whether a write makes a new object, so that another request for it makes another one.</summary>
    public bool Creates(Step write)
    {
        if (write.Method is not ("POST" or "PUT") || !IsHarmless(write)) return false;
        if (ReplyOf(write).Status == 201) return true;
        if (write.Method == "PUT" || OperationNames.IsUpdate(write.Procedure ?? write.Operation)) return false;
        var returnsId = JsonText.Leaves(ReplyOf(write).Body).Any(static leaf => Nouns.IsId(leaf.Key));
        return OwnTextsOf(write).Count > 0 || (returnsId && !write.Objects.Any());
    }

    private static Reply ReplyOf(Step step) => step.Recorded ?? SentStep.NotSent;

    private static bool IsTracking(Step step) => OperationNames.IsTracking(step.Operation);

    private static bool IsReactive(Step write) => OperationNames.IsReactive(Nouns.OfRoute(write.Operation));

    private static bool IsHarmless(Step write) => !write.IsDeletion && !OperationNames.IsHazard(write.Operation);

    /// <summary>A request without a recorded response may have worked.</summary>
    private static bool HasWorked(Step step)
    {
        var reply = ReplyOf(step);
        if (reply.Status == 0) return true;
        return step is { IsRead: true, IsQuery: false } ? reply.IsSuccess : Page.Acknowledges(reply);
    }

    /// <summary>A denial can set the cookie that the login needs.</summary>
    private static bool MayMatter(Step step) => HasWorked(step) || (step.IsRead && CookiesOf(step).Any());

    private static IEnumerable<string> CookiesOf(Step step) =>
        ReplySecrets.CookiesOf(ReplyOf(step)).Select(static cookie => cookie.Name);

    private static bool HasPassword(Step step) => !step.IsRead
        && (AccountNames.IsPassword(step.Body) || step.Body.Contains(SampleValues.Password, StringComparison.Ordinal));

    private static bool GrantsSession(Step step) => CookiesOf(step).Any()
        || JsonText.Leaves(ReplyOf(step).Body).Any(static leaf => TokenNames.Includes(leaf.Key));

    private static IEnumerable<string> MadeUpIn(Step step) => step.Samples
        .Union(ClientIds.Ending.Matches(step.Url + step.Body).Select(static ending => ending.Value));

    private static IEnumerable<string> StatesIn(Step write) =>
        FormBody.ValuesIn(Expressions.Replace(write.Body, static _ => "0"))
            .Where(static field => FieldNames.IsState(field.Name)).Select(static field => field.Value);

    /// <summary>Prefers the last request that has set a new state, such as the one that publishes a draft.</summary>
    private List<Step> ExamplesOf(IEnumerable<Step> same)
    {
        var all = same.ToList();
        var states = StatesIn(all[0]).ToHashSet();
        var best = all[0];
        foreach (var write in all.Where(write => !Creates(write) && !states.IsSupersetOf(StatesIn(write))))
        {
            states.UnionWith(StatesIn(write));
            best = write;
        }

        return [.. new[] { best, all[0], all.ElementAtOrDefault(1) ?? best }.DistinctBy(static step => step.Name)];
    }

    private bool IsTested(Step step) => !step.IsRead && !_logins.Contains(step.Name)
        && !OperationNames.IsLogout(step.Operation) && !OperationNames.IsRenewal(step.Operation)
        && !(OperationNames.IsLogin(step.Operation) && HasPassword(step));

    private void FindNeeds(Step step)
    {
        var names = MadeUpIn(step).Concat(Routes.SegmentsOf(step.Url).Select(Uri.UnescapeDataString));
        var authors = names.Select(_authors.GetValueOrDefault);
        _needs[step.Name] = [.. step.Sources.Select(_named.GetValueOrDefault).Concat(authors).OfType<Step>()];
        if (step.IsRead || step.IsDeletion) return;
        var sent = FormBody.ValuesIn(Expressions.Replace(step.Body, static _ => "0")).Select(static one => one.Value);
        foreach (var text in MadeUpIn(step).Concat(sent.Where(static value => value.Any(char.IsLetter))))
            _authors.TryAdd(text, step);
    }

    private void Keep(Step step)
    {
        var due = new Stack<Step>([step]);
        while (due.TryPop(out var next))
            if (_state.Add(next.Name))
                _needs[next.Name].ForEach(due.Push);
    }

    /// <summary>Keeps each login, all writes before the first, and the reads that get a new cookie.</summary>
    private void KeepSession()
    {
        var cookies = new HashSet<string>();
        var sent = new HashSet<(string Key, string Body)>();
        Step? first = null;
        foreach (var step in _steps.Where(static step => !OperationNames.IsLogout(step.Operation)))
        {
            var hasNewCookie = !cookies.IsSupersetOf(CookiesOf(step));
            cookies.UnionWith(CookiesOf(step));
            var isLogin = HasPassword(step)
                && (OperationNames.IsLogin(step.Operation) || (first is null && GrantsSession(step)));
            if (isLogin) first ??= step;
            if (isLogin ? sent.Add((step.Key, step.Body)) : hasNewCookie && step.IsRead) _logins.Add(step.Name);
            if (_logins.Contains(step.Name) || hasNewCookie || step.NeedsMail) Keep(step);
        }

        var earlier = first is null ? [] : _steps.TakeWhile(step => step.Name != first.Name);
        foreach (var write in earlier.Where(static step => !step.IsRead && !step.IsDeletion)) Keep(write);
    }

    /// <summary>An order is shipped only after it is paid, although the two requests share no value.</summary>
    private void KeepEarlierActions()
    {
        var tested = Writes.Select(static examples => examples[0].Name).ToHashSet();
        var actions = _steps.FindAll(step => tested.Contains(step.Name) && step.Method == "POST"
            && !step.IsDeletion && !Creates(step));
        foreach (var (index, action) in actions.Index())
        {
            var isFollowed = actions.Skip(index + 1).Any(later => later.Objects.Intersect(action.Objects).Any());
            if (isFollowed && IsHarmless(action)) Keep(action);
        }
    }

    /// <summary>Takes the reads of the objects that the writes name, and each page of the front end once.</summary>
    private List<Step> ChooseReads()
    {
        var written = Writes.SelectMany(static examples => examples[0].Objects).ToHashSet();
        var routes = _steps.Where(static step => step.IsRead && HasWorked(step))
            .Where(static step => !OperationNames.IsLogout(step.Operation))
            .DistinctBy(static step => ReplyOf(step) is { IsHtml: true, Body: not "" } page ? page.Body : step.Name)
            .GroupBy(static step => step.Key);
        var reads = new List<Step>();
        foreach (var route in routes.TakeWhile(_ => reads.Count < MaxReads))
        {
            var best = route.DistinctBy(static read => (read.Url, read.Body))
                .OrderBy(NeedsFurtherWrite).ThenBy(read => !read.Objects.Any(written.Contains)).ToList();
            var ofObjects = best.Where(read => !NeedsFurtherWrite(read) && read.Objects.Any(written.Contains));
            var listing = best.Find(static read => !read.Objects.Any());
            reads.AddRange(ofObjects.Take(ReadsOfRoute).Prepend(listing ?? best[0]).DistinctBy(static one => one.Name));
        }

        foreach (var read in reads) _needs[read.Name].ForEach(Keep);
        return reads;

        bool NeedsFurtherWrite(Step read) => _needs[read.Name].Exists(need => !_state.Contains(need.Name));
    }
}
