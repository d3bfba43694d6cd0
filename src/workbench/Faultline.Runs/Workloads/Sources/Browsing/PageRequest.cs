using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>A request of a page, with its reply.</summary>
/// <param name="Url">Its URL as the browser has it.</param>
/// <param name="Step">It with a host of the run. It has no expressions.</param>
/// <param name="Reply">Its reply.</param>
internal sealed record PageRequest(string Url, Step Step, Reply Reply)
{
    /// <summary>Gets what the project has done for it; null if other requests were served meanwhile.</summary>
    public Footprint? Footprint { get; init; }

    public bool HasWorked { get; } =
        Step is { IsRead: true, IsQuery: false } ? Reply.IsSuccess : Page.Acknowledges(Reply);

    /// <summary>Gets whether it may change the application's data.</summary>
    public bool IsWrite => !Step.IsRead && Step.Method != "OPTIONS" && !OperationNames.IsTracking(Step.Operation)
        && !OperationNames.IsRenewal(Step.Operation) && !OperationNames.IsQuery(Step.Operation);

    public bool IsDenied => Site.IsDenial(Reply);

    /// <summary>Gets its operation and its status.</summary>
    public string Outcome => $"{SharedRoutes.KeyOf(Step)} gets {Reply.Outcome}";

    public PageRequest AsQuery() => this with { Step = Step with { IsQuery = true } };

    public RecordedRequest AsRecorded()
    {
        var origin = Routes.OriginOf(Step.Url);
        var head = string.Concat(Step.Headers.Select(static header => $"{header.Name}: {header.Value}\n"));
        var exchange = new SeenExchange(Step.Method, Step.Url[origin.Length..], head, Step.Body, Reply);
        return new RecordedRequest(origin, exchange, TimeSpan.Zero) { Place = "the browser", IsQuery = Step.IsQuery };
    }
}
