using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>What a request has caused. It is plain data, without the bodies of HTTP.</summary>
/// <param name="Calls">Its calls, apart from those that only pass it on.</param>
/// <param name="Files">The files that were changed meanwhile, apart from those of SQL servers.</param>
internal sealed record RequestTrace(IReadOnlyList<MadeCall> Calls, IReadOnlyList<NodeFile> Files)
{
    public static RequestTrace Of(SentStep sent) => new(
        [.. sent.Calls.Where(call => !sent.IsRelay(call)).Select(static call => call with { Http = null })],
        sent.ChangedFiles);
}
