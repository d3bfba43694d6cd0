using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>What the trace says about the connections of an operation, and about its refusal.</summary>
/// <param name="UsesPool">Whether a connection stays open after its response.</param>
/// <param name="MayLeak">Whether a refused request seems to keep a connection, a transaction or a lock.</param>
internal sealed record SeenRefusal(bool UsesPool, bool MayLeak)
{
    private static readonly TimeSpan Aftermath = TimeSpan.FromMilliseconds(50);

    /// <param name="branch">The branch in which the operation was repeated.</param>
    /// <param name="sent">The operation.</param>
    /// <param name="isRefused">Whether its last repetition was refused.</param>
    public static SeenRefusal Of(Branch branch, SentStep sent, bool isRefused)
    {
        var session = branch.Session;
        var usesPool = sent.Calls.Any(call => !call.IsLocal && IsOwn(call) && session.IsOpen(call));
        if (!isRefused) return new(usesPool, MayLeak: false);

        var (first, second) = (Send(), Send());
        var used = first.Calls.Select(static call => call.Connection).ToHashSet();
        var takesAnother = first.Calls.Exists(session.IsOpen)
            && second.Calls.Exists(call => session.IsOpen(call) && !used.Contains(call.Connection));
        var staysInTransaction =
            second.Calls is [.., { Transaction: not null, End: TransactionEnd.None } last] && session.IsOpen(last);
        return new(usesPool, first.HasFailed || second.HasFailed || takesAnother || staysInTransaction);

        bool IsOwn(MadeCall call) => sent.Servers.Contains(call.Point.Caller) && !sent.IsRelay(call);

        (bool HasFailed, List<MadeCall> Calls) Send()
        {
            var start = session.Now;
            var reply = branch.Send(sent.Request!);
            session.Wait(Aftermath);
            var calls = session.Calls.Since(start);
            return (reply.IsFailure, calls.FindAll(call => call.Http is null && IsOwn(call)));
        }
    }
}
