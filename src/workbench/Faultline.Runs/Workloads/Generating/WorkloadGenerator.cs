using Faultline.Programs.Probing;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.JavaScript;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>
/// Makes the workload of a project: the user's requests and test, and then what its services describe.
/// </summary>
internal sealed class WorkloadGenerator
{
    private readonly Explorer _explorer;
    private readonly ProjectPorts _project;
    private readonly GivenRequests _given;
    private readonly GivenSender _sender;

    /// <summary>The ports that speak HTTP. Those that users talk to come first.</summary>
    private readonly List<ProbeState> _ports;

    /// <summary>The targets of the user's URLs, each with its port.</summary>
    private readonly List<(ProbeState Port, string Target)> _targets = [];

    private readonly HashSet<string> _explored = [];
    private bool? _hasDocument;

    private WorkloadGenerator(Explorer explorer, ProjectPorts project, GivenRequests given)
    {
        _explorer = explorer;
        _project = project;
        _given = given;
        _ports =
        [
            .. project.Baseline.Probes.Concat(project.Baseline.Dropped).Where(static probe => probe.Responses.Count > 0)
                .DistinctBy(probe => (Cluster.ServiceOf(probe.Host), probe.Port, new Uri(probe.Url!).Host))
                .OrderBy(probe => project.Needs.Any(pair => pair.Callee == probe.Host))
                .ThenBy(probe => !Routes.Published(Cluster).Any(port => port.Node == probe.Host))
                .ThenBy(probe => project.Needs.All(pair => pair.Caller != probe.Host)),
        ];
        _sender = new GivenSender(explorer, _ports, given.Headers);
    }

    private BoundCluster Cluster => _explorer.Cluster;

    private ProjectFiles Files => field ??= new ProjectFiles(Cluster.Spec.Folder, _given.Paths);

    private IReadOnlyList<Site> OwnSites => field ??=
        [.. _ports.Where(port => IsAsked(port) || IsOwn(port)).Select(port => SiteAt(port, _given.Headers))];

    private ScriptApi Scripts => field ??= new ScriptApi(OwnSites);

    /// <param name="branches">Opens branches of the project.</param>
    /// <param name="project">The project.</param>
    /// <param name="given">What the user has given.</param>
    /// <param name="readTest">Reads the user's test; it returns null for none.</param>
    /// <param name="spent">Gets the share of the time for generating that has passed.</param>
    /// <exception cref="BadInputException">No request of a user's file works, or a URL leads nowhere.</exception>
    public static (RequestList Requests, Reach Reach) Run(
        Branches branches, ProjectPorts project, GivenRequests given, Func<RecordedTest?> readTest,
        Func<double> spent)
    {
        const string test = "the test";
        RequestList? recorded = null;
        var gaps = new List<string>();
        if (!given.IsComplete) RequestSource.Try(test, () => recorded = readTest()?.Requests, gaps);
        var own = new RequestList([.. given.Requests.Steps, .. recorded?.Steps ?? []])
        {
            Variables = [.. given.Requests.Variables, .. recorded?.Variables ?? []],
        };
        using var explorer = new Explorer(branches, own, spent);
        var generator = new WorkloadGenerator(explorer, project, given);
        explorer.Reach.Gaps.AddRange(gaps);
        foreach (var (path, requests) in given.Files) generator._sender.SendFile(path, requests);
        if (recorded is not null) explorer.Try(test, () => generator._sender.Send(recorded, test));
        if (!given.IsComplete) generator.Generate();
        return (own with { Steps = WithoutUnusedPages([.. explorer.Steps]) }, explorer.Reach);
    }

    private static List<Step> WithoutUnusedPages(List<Step> steps)
    {
        var used = new HashSet<string>();
        for (var index = steps.Count - 1; index >= 0; index--)
        {
            var step = steps[index];
            var isOfSession = step.IsLogin || step.User is not "" || step.NeedsMail;
            var isSource = used.Contains(step.Name) || steps.ElementAtOrDefault(index + 1)?.IsLogin == true;
            if (step is { IsRead: true, IsSetup: true, IsGenerated: true } && !isSource && !isOfSession)
                steps.RemoveAt(index);
            else used.UnionWith(step.Sources);
        }

        // The page of a form is a read too.
        var last = steps.Skip(steps.FindLastIndex(static step => step is { IsRead: false, IsAlone: false }) + 1);
        var pages = last.Where(static step => step is { IsRead: true, IsSetup: true, User: "" })
            .Select(static step => (step.Url, step.Body)).ToHashSet();
        return steps.FindAll(step => step is not { IsRead: true, IsGenerated: true, IsSetup: false, IsAlone: false }
            || !pages.Contains((step.Url, step.Body)));
    }

    private void Generate()
    {
        if (_explorer.HasUnkeptEffect) _explorer.Undo();
        _targets.AddRange(_given.Urls.Select(TargetOf));
        var files = new UnplacedFiles(_given, Files, () => OwnSites);
        foreach (var port in _ports.OrderBy(port => !IsAsked(port)))
        {
            var isBackend = _explorer.Reach.Backends.Contains(port.Host) && !IsAsked(port);
            if (!IsAsked(port) && !IsOwn(port) && !(isBackend && Cluster.SpecOf(port.Host).GetsRequests)) continue;
            var headers = _given.Headers.UnionBy(
                _sender.Sessions.GetValueOrDefault(port.Host, []), static one => one.Name.ToLowerInvariant());
            _explorer.Try(
                Cluster.NameOf(port.Host), () => Explore(SiteAt(port, isBackend ? [] : headers), files, isBackend));
        }

        files.NoteGaps(_explorer.Reach);
        NoteOtherPorts();
        _explorer.Reach.IsHurried = _explorer.IsHurried;
        if (_explorer.IsHurried)
        {
            if (_explorer.IsExhausted) _explorer.Reach.RunOutOfTime();
            _explorer.Reach.Gaps.Add("further operations: the time limit has cut the search for requests short");
        }
        else if (_explorer.IsExhausted)
        {
            _explorer.Reach.Gaps.Add(
                $"further operations: generating stops after {Figures.Count(Explorer.MaxRequests)} "
                + $"requests or {Explorer.MaxUndos} restores");
        }
    }

    /// <exception cref="BadInputException">No service has the URL.</exception>
    private (ProbeState Port, string Target) TargetOf(string url)
    {
        var shown = Printable.Line(url.Split('?')[0]);
        var request = _sender.InRun(new Step("check", "GET", url)) is { } step ? _explorer.Client.Prepare(step) : null;
        var port = _ports.Find(port => request is not null && port.Port == request.Port
            && Cluster.ServiceOf(port.Host) == Cluster.ServiceOf(request.Node));
        if (request is not null && port is not null) return (port, request.Http.Target);
        var origins = _ports.Select(port => Routes.AuthorityOf(Cluster, port.Host, port.Port)).Distinct();
        throw new BadInputException(
            $"no service responds at {shown}: give a URL at one of {string.Join(", ", origins)}");
    }

    private Site SiteAt(ProbeState port, IEnumerable<(string, string)> headers)
    {
        var site = Site.Of(_explorer, port, headers);
        site.Leads = new Leads(
            [.. _targets.Where(given => given.Port == port).Select(static given => given.Target)],
            [.. _sender.Endpoints.Where(given => given.Node == port.Host).Select(static given => given.Path)],
            [.. Leads.MentionedBy(site).Union(Files.MentionedPaths)]);
        return site;
    }

    private bool IsAsked(ProbeState port) => _targets.Exists(given => given.Port == port);

    /// <summary>A proxy leads to the application. The console of a database or a broker does not.</summary>
    private bool IsOwn(ProbeState port) => Cluster.SpecOf(port.Host) is { GetsRequests: true } spec
        && (!spec.IsDependency
            || _project.Needs.Any(pair => pair.Caller == port.Host && !Cluster.SpecOf(pair.Callee).IsDependency));

    private void Explore(Site site, UnplacedFiles files, bool isBackend)
    {
        var survey = new ApiSurvey(site, files, () => HasDocument(site) ? null : Scripts);
        var explorer = new SiteExplorer(site, survey, _sender, _explored);
        if (isBackend) explorer.OnlyRead();
        else explorer.Run();
    }

    /// <summary>A document says more than scripts, also if only the service behind a proxy serves it.</summary>
    private bool HasDocument(Site without) => _explored.Count > 0 || (_hasDocument ??=
        OwnSites.Any(other => other.Origin != without.Origin && new ApiFinder(other).Find().Count > 0));

    /// <summary>Names the ports that only users can be meant to call, in another protocol than HTTP/1.</summary>
    private void NoteOtherPorts()
    {
        foreach (var probe in _project.Baseline.Dropped.Where(static probe => probe.IsForeign)
            .DistinctBy(probe => Cluster.ServiceOf(probe.Host)))
        {
            if (Cluster.SpecOf(probe.Host).IsDependency || _project.Links.Any(link => link.Callee == probe.Host))
                continue;
            _explorer.Reach.NoteNotGenerated("gRPC or another protocol", $"{Cluster.NameOf(probe.Host)}:{probe.Port}");
        }
    }
}
