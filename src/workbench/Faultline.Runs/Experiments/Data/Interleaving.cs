using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Tells which of two requests that run at once has made each call. It only serves the report.</summary>
/// <remarks>A pool hands a connection from one request to the other, so the connection alone does not tell.</remarks>
/// <param name="usual">The names of the calls that each request makes alone; null if they are unknown.</param>
internal sealed class Interleaving(IReadOnlyList<string>?[] usual)
{
    private readonly List<MadeCall>[] _made = [[], []];
    private readonly Dictionary<ulong, int> _byConnection = [];
    private readonly Dictionary<TransactionId, int> _byTransaction = [];

    /// <summary>Gets the calls of request 1 or 2 so far.</summary>
    public IReadOnlyList<MadeCall> CallsOf(int request) => _made[request - 1];

    /// <summary>Gets the request that has made the next call.</summary>
    public int RequestOf(MadeCall call)
    {
        if (call.Transaction is { } transaction && _byTransaction.TryGetValue(transaction, out var owner)) return owner;
        var (fitsFirst, fitsSecond) = (MayMake(1, call), MayMake(2, call));
        if (fitsFirst != fitsSecond) return fitsFirst ? 1 : 2;
        if (_byConnection.TryGetValue(call.Connection, out owner)) return owner;
        return _made[1].Count < _made[0].Count ? 2 : 1;
    }

    public void Add(int request, MadeCall call)
    {
        _made[request - 1].Add(call);
        _byConnection[call.Connection] = request;
        if (call.Transaction is { } transaction) _byTransaction[transaction] = request;
    }

    /// <summary>A request that has left its usual course may make any call.</summary>
    private bool MayMake(int request, MadeCall call)
    {
        var made = _made[request - 1];
        if (usual[request - 1] is not { } names) return true;
        var isUsual = made.Select(static earlier => earlier.Name).SequenceEqual(names.Take(made.Count));
        return !isUsual || names.ElementAtOrDefault(made.Count) == call.Name;
    }
}
