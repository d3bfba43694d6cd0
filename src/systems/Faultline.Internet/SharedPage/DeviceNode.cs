using Faultline.Model.Operations;
using MemoryPack;

namespace Faultline.Internet.SharedPage;

/// <summary>
/// A device with its own copy of the page. Its user can always edit it, and others get the changes when they can be reached.
/// </summary>
/// <remarks>
/// A change is sent again until it is confirmed, so it may arrive twice, or after later ones. A device reports a change only when it is
/// durable.
/// </remarks>
internal sealed class DeviceNode(PageSettings settings, IReadOnlyList<NodeId> devices, NodeId self) : Node
{
    private const int MaxTogether = 100;

    private static readonly StorageFile PageFile = new("page");
    private static readonly TimerKind Repeat = new("send again");
    private static readonly TimerKind Retry = new("disk again");
    private static readonly TimeSpan RepeatEvery = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(100);

    /// <summary>The own changes that each other device has not confirmed.</summary>
    private readonly SortedDictionary<NodeId, SortedDictionary<long, PageChange>> _owed = [];

    /// <summary>The answers to users and messages to other devices that wait until a version of the page is durable.</summary>
    private readonly Queue<(long Version, long Request, OperationResult? Result, NodeId To, Message? Message)> _waiting = new();

    private PageContent? _content;
    private long _number;
    private long _version;
    private long _saved;
    private bool _isSaving;

    /// <summary>The initial content of a device's disk.</summary>
    public static InitialFile Format { get; } = new(PageFile, MemoryPackSerializer.Serialize(new SavedPage(0, [], [])));

    public override bool CanServe(NodeContext context) => _content is not null;

    public override void CheckInvariants()
    {
        Invariant.Holds(_saved <= _version, $"only what a device has is saved: version {_saved} of {_version}");
        Invariant.Holds(!_waiting.TryPeek(out var next) || next.Version > _saved, $"nothing waits for what is saved: version {_saved} is");
    }

    public override void OnStart(NodeContext context) => context.Read(PageFile, 0);

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        Invariant.Holds(
            _isSaving == (_content is not null),
            $"a device reads its page once, then saves one version at a time: {completion.Request} ends");
        _isSaving = false;
        if (completion.Status is StorageStatus.Failed or StorageStatus.Full)
        {
            context.SetTimer(Retry, RetryAfter);
            return;
        }

        if (completion.Request == StorageRequest.Read)
        {
            if (!StrangeBytes.TryRead<SavedPage>(completion.Bytes.Span, out var saved))
            {
                context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: "the page; this device begins with an empty one"));
                saved = new SavedPage(0, [], []);
            }

            Begin(context, saved);
            return;
        }

        Invariant.Holds(completion.Token >= _saved, $"a saved page never gets older: version {completion.Token} after {_saved}");
        _saved = completion.Token;
        while (_waiting.TryPeek(out var next) && next.Version <= _saved)
        {
            _waiting.Dequeue();
            if (next.Result is { } result) context.Complete(next.Request, result);
            else context.Send(next.To, next.Message!);
        }

        if (_saved < _version) Save(context);
        Invariant.Holds(_waiting.Count == 0 || _isSaving, $"answers wait only for a save in progress: {_waiting.Count} wait for none");
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        if (_content is not { } content)
        {
            context.Abandon(request.Id, OperationOutcome.Fail, "the device is starting");
            return;
        }

        if (request.Operation is SetRead or CounterRead)
        {
            Invariant.Holds(_saved < _version || _waiting.Count == 0, $"a read overtakes no earlier answer: {_waiting.Count} wait");

            // No user sees a change that a power loss could undo.
            if (_saved == _version) context.Complete(request.Id, content.Read());
            else _waiting.Enqueue((_version, request.Id, content.Read(), default, null));
            return;
        }

        var change = new PageChange(++_number, content.Edit(request.Operation));
        _version++;
        _waiting.Enqueue((_version, request.Id, Done.Instance, default, null));
        foreach (var device in devices)
        {
            if (device == self) continue;
            Owe(device, change);
            _waiting.Enqueue((_version, 0, null, device, change));
        }

        Save(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (_content is not { } content) return;
        if (message is PageChange { Change: { } bytes } change)
        {
            content.Take(bytes);
            _waiting.Enqueue((++_version, 0, null, from, new PageChangeTaken(change.Number)));
            Save(context);
        }
        else if (message is PageChangeTaken taken && _owed.TryGetValue(from, out var owed))
        {
            Invariant.Holds(!content.SendsAll || owed.Count <= 1, $"a whole page replaces earlier changes: {from} is owed {owed.Count}");
            if (!content.SendsAll) owed.Remove(taken.Number);
            else if (owed.Count > 0 && owed.Keys.Last() <= taken.Number) owed.Clear();
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Retry)
        {
            if (_content is null) context.Read(PageFile, 0);
            else Save(context);
            return;
        }

        if (_saved == _version)
        {
            foreach (var (device, owed) in _owed)
                foreach (var change in owed.Values.Take(MaxTogether))
                    context.Send(device, change);
        }

        context.SetTimer(Repeat, RepeatEvery);
    }

    private void Begin(NodeContext context, SavedPage saved)
    {
        _content = PageContent.Create(settings, 1 + (context.Random.NextUInt64() >> 1));
        if (saved.Page.Length > 0) _content.Load(saved.Page);
        _number = saved.Number;
        foreach (var device in devices)
            if (device != self)
                foreach (var change in saved.Changes)
                    Owe(device, change);
        context.Emit(new NodeEvent(NodeEventKind.Recovered, saved.Changes.Length));
        context.SetTimer(Repeat, context.Random.Between(TimeSpan.Zero, RepeatEvery));
    }

    private void Owe(NodeId device, PageChange change)
    {
        if (!_owed.TryGetValue(device, out var owed)) _owed.Add(device, owed = []);
        if (_content!.SendsAll) owed.Clear();
        owed[change.Number] = change;
    }

    private void Save(NodeContext context)
    {
        Invariant.Holds(_content is not null, $"a page is read before it is overwritten: version {_version} comes before");
        if (_isSaving) return;
        _isSaving = true;
        PageChange[] changes = [.. _owed.Values.SelectMany(static owed => owed.Values).DistinctBy(static change => change.Number)];
        context.Replace(PageFile, MemoryPackSerializer.Serialize(new SavedPage(_number, _content.Save(), changes)), _version);
    }
}
