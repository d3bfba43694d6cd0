using Faultline.Workbench.Requests;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Browsing;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>A <see cref="Reach"/> as plain data.</summary>
internal sealed record SavedReach(
    IReadOnlyList<SavedOperation> Operations, IReadOnlyList<string> Gaps, WriteSigns Signs,
    IReadOnlyList<SavedError> ServerErrors, Dictionary<string, RequestTrace> Traces)
{
    public IReadOnlyList<WalkedSite> Walks { get; init; } = [];
}

/// <summary>An operation by its key, with the reason that its JSON leaves out.</summary>
internal sealed record SavedOperation(string Key, ReachedOperation Operation, WriteGap? Gap);

/// <summary>The server error of an operation, by its key.</summary>
internal sealed record SavedError(string Key, string Sentence);
