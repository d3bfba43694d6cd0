using MemoryPack;

namespace Faultline.Systems.Sessions;

/// <summary>
/// The sessions of clients, with the last operation of each and its result, so that a retry is answered without being applied again.
/// </summary>
/// <remarks>
/// Part of the replicated state: it changes only when commands are applied, evicts sessions by their last use in applied commands and never
/// by a clock, and belongs in every snapshot. Ongaro, "Consensus: Bridging Theory and Practice" (2014), section 6.3.
/// </remarks>
/// <typeparam name="TResult">The result type of operations.</typeparam>
/// <param name="capacity">The maximum number of sessions; a new one evicts the least recently used.</param>
internal sealed class SessionTable<TResult>(int capacity)
    where TResult : class
{
    private readonly Dictionary<long, LinkedListNode<Session<TResult>>> _sessions = [];

    /// <summary>The same sessions, first the one that was not used for longest.</summary>
    private readonly LinkedList<Session<TResult>> _byUse = new();

    /// <summary>The approximate memory used by sessions, in bytes; values are short, so every session counts the same.</summary>
    public long Bytes => 160L * _sessions.Count;

    public void Open(long session, long now)
    {
        Invariant.Holds(!_sessions.ContainsKey(session), $"no two sessions have the same number: {session}");
        if (_sessions.Count >= capacity)
        {
            _sessions.Remove(_byUse.First!.Value.Id);
            _byUse.RemoveFirst();
        }

        Use(new Session<TResult>(session, 0, null, now));
    }

    /// <summary>The session, or null if it was never opened or is evicted.</summary>
    public Session<TResult>? Find(long session) => _sessions.TryGetValue(session, out var place) ? place.Value : null;

    public void Record(long session, long sequence, TResult result, long now) =>
        Use(new Session<TResult>(session, sequence, result, now));

    public Session<TResult>[] Save() => [.. _byUse.OrderBy(static session => session.Id)];

    public void Load(IEnumerable<Session<TResult>> sessions)
    {
        _sessions.Clear();
        _byUse.Clear();
        foreach (var session in sessions.OrderBy(static session => session.LastUsed)) Use(session);
    }

    private void Use(Session<TResult> session)
    {
        Invariant.Holds(_sessions.Count == _byUse.Count, $"each session has one place by age: {_byUse.Count} of {_sessions.Count}");
        if (!_sessions.TryGetValue(session.Id, out var place))
        {
            _sessions.Add(session.Id, _byUse.AddLast(session));
            return;
        }

        place.Value = session;
        _byUse.Remove(place);
        _byUse.AddLast(place);
    }
}

/// <summary>One session.</summary>
/// <typeparam name="TResult">The result type of operations.</typeparam>
/// <param name="Id">Its number.</param>
/// <param name="LastSequence">The newest operation that was applied; zero for none.</param>
/// <param name="LastResult">The result of that operation.</param>
/// <param name="LastUsed">The number of the applied command, counted from 1, that used it last.</param>
[MemoryPackable]
internal sealed partial record Session<TResult>(long Id, long LastSequence, TResult? LastResult, long LastUsed)
    where TResult : class;
