using System.Buffers;
using Faultline.Model.Operations;
using Faultline.Systems.Journals;

namespace Faultline.Systems.Sessions;

/// <summary>A state machine on one disk: a command is applied once it is durable, never before.</summary>
/// <remarks>
/// Readers therefore see only what survives a power loss. Now and then a snapshot replaces the commands; it is written in parts while
/// others arrive. No other node has a copy, so if the journal has lost something, the store never becomes ready, rather than serve an
/// incomplete state.
/// </remarks>
internal sealed class DurableStore
{
    /// <summary>The maximum number of sessions of a store.</summary>
    public const int SessionCapacity = 1_000;

    private const int SnapshotEvery = 1_000;

    private static readonly StorageFile JournalFile = new("journal");
    private static readonly StorageFile SecondJournalFile = new("journal-2");

    /// <summary>The content of a disk before a store's first start.</summary>
    public static IReadOnlyList<InitialFile> Format { get; } = [new InitialFile(JournalFile, FrameFile.Format())];

    private readonly Journal<StoreRecord> _journal = new(JournalFile, SecondJournalFile, StatePartRecord.TryRead);
    private readonly Queue<(long Position, SessionCommand Command)> _pending = new();
    private readonly SnapshotNeed _need;
    private readonly SnapshotWriter<StoreRecord> _writer;

    /// <summary>A store that is to be loaded.</summary>
    public DurableStore(IStateMachine machine)
    {
        Machine = machine;
        _writer = new SnapshotWriter<StoreRecord>(_journal, StatePartRecord.Create);
        _need = new SnapshotNeed(() => _journal.BytesRecorded);
    }

    /// <summary>A planted mistake: commands are applied, and answered, before they are durable.</summary>
    public bool AnswersBeforeSync { get; init; }

    /// <summary>The maximum size of a saved state in bytes, above which commands that add to it are refused.</summary>
    public long LargestState { get; init; } = SnapshotNeed.LargestState;

    /// <summary>The total number of commands applied.</summary>
    public long Applied { get; private set; }

    /// <summary>The number of commands with those that wait for the disk.</summary>
    public long Appended => Applied + _pending.Count;

    /// <summary>The state; read it, and write only through <see cref="Append"/>.</summary>
    public IStateMachine Machine { get; }

    /// <summary>Whether the storage has been read back.</summary>
    public bool IsReady { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Machine.CheckInvariants();
        Invariant.Holds(_need.Saved.Index <= Applied, $"a snapshot has only applied commands: {_need.Saved.Index} of {Applied}");
        Invariant.Holds(
            !_pending.TryPeek(out var next) || next.Position > _journal.Durable || AnswersBeforeSync,
            $"a durable command is applied: the one after {Applied} waits, and the disk has it");
    }

    /// <summary>Requests the stored records.</summary>
    public void Load(NodeContext context) => _journal.Load(context);

    /// <summary>Serves a client: answers a read at once, and appends any other request unless something is short.</summary>
    public void Serve(NodeContext context, NodeId client, Message message)
    {
        Invariant.Holds(IsReady, $"a store serves only its whole state: {client} asks before it is read");
        switch (message)
        {
            case OpenSession open:
                Admit(context, new SessionCommand(client, 0, open.Nonce, null));
                break;
            case SessionRequest { Operation.IsRead: true } request:
                context.Send(client, Machine.Read(request.Sequence, request.Operation));
                break;
            case SessionRequest request:
                Admit(context, new SessionCommand(client, request.Session, request.Sequence, request.Operation));
                break;
        }
    }

    /// <summary>Appends a command; it is applied when it is durable.</summary>
    public void Append(NodeContext context, SessionCommand command)
    {
        Invariant.Holds(IsReady, $"new commands follow all stored ones: that of {command.Client} comes before they are read");
        var number = Appended + 1;
        _pending.Enqueue((_journal.Append(context, new NumberedRecord(number, command)), command));
    }

    /// <summary>Replaces the whole state by that of another node.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="applied">The number of commands that it includes.</param>
    /// <param name="state">The parts of the state, in their order.</param>
    /// <returns>False if it is invalid; nothing has changed then.</returns>
    public bool TryInstall(NodeContext context, long applied, params IReadOnlyList<ReadOnlyMemory<byte>> state)
    {
        if (!Machine.TryLoad(BytesInParts.Of(state))) return false;
        _pending.Clear();
        _writer.Stop();
        Applied = applied;
        var records = new List<StoreRecord>(state.Count + 1);
        var length = 0L;
        foreach (var part in state)
        {
            records.Add(new StatePartRecord(applied, length, part));
            length += part.Length;
        }

        records.Add(new StateEndRecord(applied, length));
        _need.Begin(Machine.Bytes);
        _need.End(new WrittenSnapshot(applied, length));
        _journal.Rewrite(context, records);
        return true;
    }

    /// <summary>Handles a disk completion, and applies the commands that are durable now.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="completion">The completion.</param>
    /// <param name="applied">Called for each applied command with its number and the answer for its client.</param>
    public void OnStorage(NodeContext context, in StorageCompletion completion, Action<SessionCommand, long, ClientMessage?> applied)
    {
        if (completion.Request == StorageRequest.Read)
        {
            if (_journal.Recover(context, completion) is not { } recovered) return;
            if (recovered.Damage is { } damage)
            {
                context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: damage + "; it stays out"));
                return;
            }

            Invariant.Holds(Appended == 0, $"recovery begins with an empty state: it has {Appended} commands");
            Restore(recovered.Records);
            IsReady = true;
            context.Emit(new NodeEvent(NodeEventKind.Recovered, Applied));
        }
        else
        {
            _journal.OnStorage(context, completion);
        }

        while (_pending.TryPeek(out var next) && (next.Position <= _journal.Durable || AnswersBeforeSync))
        {
            _pending.Dequeue();
            _need.Add(next.Command.Bytes);
            applied(next.Command, ++Applied, Machine.Apply(next.Command));
        }

        if (IsReady) WriteSnapshot(context);
    }

    /// <summary>Handles a timer if it is the store's own.</summary>
    /// <returns>Whether it was the store's own.</returns>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (FrameFile.Owns(timer)) _journal.OnTimer(context);
        else if (_writer.Owns(timer)) WriteSnapshot(context);
        else return false;
        return true;
    }

    /// <summary>The reason why a command cannot be accepted now: the disk accepts no writes, or the state would become too large.</summary>
    /// <param name="operation">The operation of the command; null to open a session.</param>
    private Shortage ShortageFor(MachineOperation? operation) =>
        _journal.Shortage != Shortage.None ? _journal.Shortage
        : _need.IsNearlyTooLarge(Machine.Bytes, LargestState) && !SessionCommand.TakesNoRoom(operation) ? Shortage.Size
        : Shortage.None;

    private void Admit(NodeContext context, SessionCommand command)
    {
        if (ShortageFor(command.Operation) is var shortage and not Shortage.None)
            context.Send(command.Client, new Busy(command.Sequence, shortage));
        else
            Append(context, command);
    }

    /// <summary>Restores the newest snapshot and the commands after it. Some may be in both files if these were just switched.</summary>
    private void Restore(IReadOnlyList<StoreRecord> records)
    {
        var parts = new SnapshotParts();
        var state = ReadOnlySequence<byte>.Empty;
        var last = 0L;
        foreach (var record in records)
        {
            if (record is StatePartRecord part) parts.Add(part.Applied, part.Offset, part.Bytes);
            else if (record is StateRecord whole) (last, state) = (whole.Applied, new ReadOnlySequence<byte>(whole.State));
            else if (record is StateEndRecord end && parts.End(end.Applied, end.Length) is { } all)
                (last, state) = (end.Applied, BytesInParts.Of(all));
        }

        if (last > 0)
        {
            var isLoaded = Machine.TryLoad(state);
            Invariant.Holds(isLoaded, $"a store can read its own images: not that of {last} commands");
            Applied = last;
        }

        _need.Recover(new WrittenSnapshot(last, state.Length), Machine.Bytes);
        var number = 0L;
        foreach (var record in records)
        {
            if (record is StateRecord whole) number = whole.Applied;
            else if (record is CommandRecord unnumbered) Restore(++number, unnumbered.Command);
            else if (record is NumberedRecord numbered) Restore(number = numbered.Number, numbered.Command);
        }
    }

    private void Restore(long number, SessionCommand command)
    {
        if (number <= Applied) return;
        Invariant.Holds(number == Applied + 1, $"commands are applied without a gap: {number} follows {Applied}");
        Applied = number;
        _need.Add(command.Bytes);
        Machine.Apply(command);
    }

    /// <summary>Starts a snapshot if it is worthwhile, and writes the next part when it is due.</summary>
    private void WriteSnapshot(NodeContext context)
    {
        var isDue = Applied - _need.Saved.Index >= SnapshotEvery && _need.IsWorthIt;
        if (!_writer.IsUnderWay && (isDue || _need.IsPressing()))
        {
            _need.Begin(Machine.Bytes);
            var index = Applied;
            _writer.Begin(context, index, Machine.SaveInParts(), [], length => new StateEndRecord(index, length));
        }

        if (_writer.Continue(context) is not { } written) return;
        Invariant.Holds(written.Index >= _need.Saved.Index, $"a snapshot replaces no newer one: {written.Index} after {_need.Saved.Index}");
        _need.End(written);
    }
}
