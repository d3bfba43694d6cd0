using System.Text.RegularExpressions;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Experiments;

/// <summary>
/// Lists the experiments that break one call. Each distinct call is tested once, however often it occurs.
/// </summary>
/// <param name="cluster">The project.</param>
/// <param name="baseline">Its baseline.</param>
/// <param name="start">The time at which each fault begins.</param>
internal sealed partial class CallExperiments(BoundCluster cluster, ProbeResult baseline, TimeSpan start)
{
    /// <summary>Joins the names of two faults in the name of an experiment.</summary>
    public const char Then = '+';

    /// <summary>More calls than most pools have connections.</summary>
    private const int Many = 30;

    private const int MaxSecondFaults = 20;

    /// <summary>
    /// The probes cause a call within the first time. A call in the background comes within the second.
    /// </summary>
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(10), Later = TimeSpan.FromSeconds(40);

    private readonly SparedHosts _spared = new(cluster.Excluded);

    /// <summary>Those that probably change something come first: only they can be lost or done twice.</summary>
    private readonly SeenCall[] _calls =
    [
        .. baseline.Calls.Where(static call => !call.Site.Caller.IsClient && !call.IsSetup)
            .OrderBy(static call => (Reads.IsMatch(call.Site.Name), Reads.IsMatch(call.Site.During ?? ""))),
    ];

    /// <summary>Gets the experiments of one kind, for each call that it fits.</summary>
    public IEnumerable<Experiment> Of(CallFailure failure) =>
        _calls.Where(call => Fits(call, failure)).Select(call => Create(call, failure, isRepeated: false));

    /// <summary>Gets the same for many faults in a row: a lost response, or a lost request if there is none.</summary>
    public IEnumerable<Experiment> Repeated => _calls.Where(call => Fits(call, CallFailure.LostRequest))
        .Select(call => Create(call, Loss(call), isRepeated: true));

    /// <summary>Adds a second fault at the calls that only a first one has brought about, such as a rollback.</summary>
    /// <param name="survived">The experiments that the project has survived, each with its new calls.</param>
    public IEnumerable<Experiment> After(IEnumerable<(Experiment First, IReadOnlyList<SeenCall> NewCalls)> survived) =>
        survived.Where(static one => one.First.Plan.Faults is [CallFault { Times: null }])
            .SelectMany(static one => one.NewCalls, static (one, call) => (one.First, Call: call))
            .Where(one => Fits(one.Call, CallFailure.LostRequest) && !Array.Exists(_calls, usual =>
                usual.Site with { During = null } == one.Call.Site with { During = null }))
            .DistinctBy(static one => one.Call.Site with { During = null }).OrderBy(static one => one.Call.IsSetup)
            .Take(Math.Min(MaxSecondFaults, 2 * _calls.Length)).Select(one =>
            {
                var call = one.Call with { Site = one.Call.Site with { During = null } };
                var (first, second) = (one.First, Create(call, Loss(call), isRepeated: false));
                return new Experiment(
                    $"{first.Name}{Then}{second.Name}", $"{first.Words}, and then {second.Words}",
                    second.Cell with { Table = "call after a fault" },
                    new([.. first.Plan.Faults, .. second.Plan.Faults]))
                {
                    Suspects = first.Suspects,
                };
            });

    private static CallFailure Loss(SeenCall call) =>
        call.ExpectsResponse ? CallFailure.LostResponse : CallFailure.LostRequest;

    /// <summary>Masks first: a secret in lower case, or without its punctuation, would no longer be found.</summary>
    private static string Slug(string name) => NoPartOfName.Replace(Mask.Log(name), "-").Trim('-').ToLowerInvariant();

    private bool Fits(SeenCall call, CallFailure failure)
    {
        bool IsSpared(NodeId host, string kind) => _spared.Has(host, FaultKinds.All.First(one => one.Name == kind));
        var (caller, callee) = (call.Site.Caller, call.Site.Callee);
        return !IsSpared(caller, ConnectionResetFault.Name) && !IsSpared(callee, ConnectionResetFault.Name)
            && failure switch
            {
                CallFailure.Unavailable => call.IsHttp,
                CallFailure.LostResponse or CallFailure.LateResponse => call.ExpectsResponse,
                CallFailure.CallerCrash => !IsSpared(caller, CrashFault.Name),
                _ => true,
            };
    }

    private Experiment Create(SeenCall call, CallFailure failure, bool isRepeated)
    {
        var (site, kind) = (call.Site, new CallFailureConverter().WordOf(failure));
        var (caller, callee) = (cluster.NameOf(site.Caller), cluster.NameOf(site.Callee));
        var fault = new CallFault
        {
            Start = start,
            End = start + (site.During is null || isRepeated || failure == CallFailure.LateResponse ? Later : Soon),
            Node = site.Caller,
            Peer = site.Callee,
            Call = site.Name,
            During = site.During,
            Failure = failure,
            Times = isRepeated ? Many : null,
        };
        string[] parts = [isRepeated ? $"{kind}s" : kind, caller, callee, Slug(site.During ?? ""), Slug(site.Name)];
        var row = $"{caller}{(site.During is null ? "" : $" {site.During}")} → {callee}: {site.Name}";
        return new(
            string.Join('.', parts.Where(static part => part.Length > 0)), WordsOf(site, failure, isRepeated),
            new("call", row, isRepeated ? $"lost {Many}x" : kind.Replace('-', ' ')), new([fault]))
        {
            Suspects = [site.Callee, site.Caller],
        };
    }

    private string WordsOf(CallSite site, CallFailure failure, bool isRepeated)
    {
        var (caller, callee, call) = (cluster.NameOf(site.Caller), cluster.NameOf(site.Callee), $"`{site.Name}`");
        return failure switch
        {
            CallFailure.LostRequest => $"{call} from {caller} to {callee} is lost",
            CallFailure.LostResponse => $"the response of {callee} to {call} from {caller} is lost",
            CallFailure.LateResponse => $"the response of {callee} to {call} from {caller} is late",
            CallFailure.Unavailable => $"{caller} gets 503 from {callee} for {call}",
            _ => $"{caller} crashes right after {call} to {callee}",
        } + (isRepeated ? $" up to {Many} times in a row" : "")
            + (site.During is null ? "" : $" during `{site.During}`");
    }

    [GeneratedRegex("(?i)^(GET|HEAD|SELECT|SHOW|find|[HM]?GET\\w*|SMEMBERS|LRANGE|LLEN|EXISTS)\\b")]
    private static partial Regex Reads { get; }

    [GeneratedRegex("[^A-Za-z0-9_]+")]
    private static partial Regex NoPartOfName { get; }
}
