using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>A call whose line a finding shows.</summary>
internal sealed record DecisiveCall(LineRole Role, MadeCall Call);

/// <summary>Chooses the calls of a request that explain a finding.</summary>
/// <param name="calls">The calls of the request when it is sent alone.</param>
/// <param name="matters">Says whether a call changes the data.</param>
internal sealed class DecisiveCalls(List<MadeCall> calls, Func<MadeCall, bool> matters)
{
    /// <summary>Gets the write that was held, and the read on which it relies.</summary>
    /// <param name="held">The call at which the request was held; null for none.</param>
    public List<DecisiveCall> OfRace(CallPoint? held)
    {
        var start = Math.Max(0, calls.FindIndex(call => call.Point == held));
        if (calls.ElementAtOrDefault(start) is { } first) start = calls.IndexOf(WriteOf(first));
        var writes = calls.Skip(start).Where(matters).ToList();
        if (writes is []) return [];

        // The last check of something that is then changed, or else the last read before the first change.
        var reads = calls.Take(calls.IndexOf(writes[0])).Where(call => IsReadBeside(call, writes[0])).ToList();
        var check = reads.FindLast(call => writes.Exists(other => Changes(other, call)));
        var ofSameStore = reads.FindLast(call => call.Point.Callee == writes[0].Point.Callee);
        var read = check ?? ofSameStore ?? reads.LastOrDefault();
        var write = check is null ? writes[0] : writes.First(call => Changes(call, check));
        return read is null ? [new(LineRole.Write, write)] : [new(LineRole.Read, read), new(LineRole.Write, write)];
    }

    public List<DecisiveCall> OfPartner() =>
        calls.Find(call => matters(call)) is { } write ? [new(LineRole.OtherWrite, write)] : [];

    /// <summary>Gets the call that was broken, and the write that has taken effect before it or with it.</summary>
    public List<DecisiveCall> OfFault(CallPoint broken)
    {
        if (calls.Find(call => call.Point == broken) is not { } fault) return [];
        var earlier = CallEffects.Durable(calls, matters).LastOrDefault(call => IsBefore(call, fault));
        var write = WriteOf(earlier ?? fault);
        return write == fault ? [new(LineRole.Fault, fault)] : [new(LineRole.Write, write), new(LineRole.Fault, fault)];
    }

    /// <summary>Gets the nearest other call of the same service, whose stack shows which frames are helpers.</summary>
    public MadeCall? NeighbourOf(MadeCall call) => calls
        .Where(other => other.Point.Caller == call.Point.Caller && other.Name != call.Name)
        .MinBy(other => Math.Abs(calls.IndexOf(other) - calls.IndexOf(call)));

    private static bool IsEnd(MadeCall call) => call.End != TransactionEnd.None;

    /// <summary>A <c>DELETE</c> that finds no row changes nothing, but it is no read.</summary>
    private static bool IsReadBeside(MadeCall call, MadeCall write) => !call.IsWrite() && CallEffects.IsRead(call.Name)
        && call.SubjectOf() is not null && call.Point.Caller == write.Point.Caller;

    /// <summary>A path of HTTP does not tell what a request changes.</summary>
    private static bool Changes(MadeCall write, MadeCall read) =>
        write.Http is null && write.SubjectOf() == read.SubjectOf();

    private bool IsBefore(MadeCall call, MadeCall other) => calls.IndexOf(call) < calls.IndexOf(other);

    /// <summary>The first write of a transaction stands for its commit.</summary>
    private MadeCall WriteOf(MadeCall call) => call.Transaction is null || !IsEnd(call)
        ? call
        : calls.Find(other => other.Transaction == call.Transaction && matters(other)) ?? call;
}
