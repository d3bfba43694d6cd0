using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Calls;
using Faultline.Programs.Ipc;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>A socket within a host (<c>unix(7)</c>): its name, and the messages that it exchanges.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="kind">Its type.</param>
internal abstract class UnixSocket(Machine machine, ProgramHost host, int kind)
    : MessageSocket(machine, host, AF_UNIX, kind), IRenumbered
{
    /// <summary>What a stream sends at once, and what a message leaves free of the buffer.</summary>
    private const int MaxPiece = 36_544, Reserve = 32;

    private List<UnixSocket>? _turnedAway;
    private FileNumber? _file;
    private int _charged;

    public void Renumber(Relocation moves) =>
        _file = _file is { } former && moves.Files.TryGetValue(former, out var file) ? file : null;

    public override SocketAddress Own => new(AF_UNIX, Path: Name);

    public override int Unsent => _charged;

    /// <summary>Gets or sets <c>SO_PEERCRED</c>.</summary>
    public Credentials PeerCredentials { get; set; } = Credentials.None;

    /// <summary>Gets or sets its path or abstract name; null if it has none.</summary>
    protected string? Name { get; set; }

    protected UnixQueue Incoming { get; } = new();

    protected bool HasMuchRoom => _charged == 0 || 4L * _charged <= Option(SOL_SOCKET, SO_SNDBUF);

    /// <summary>Gets whether what is sent to it says who has sent it.</summary>
    protected virtual bool WantsCredentials => Option(SOL_SOCKET, SO_PASSCRED) != 0;

    /// <summary>Changes how much of its buffer unread messages take.</summary>
    public void Charge(int cost)
    {
        _charged += cost;
        if (cost < 0 && HasMuchRoom) Notify(POLLOUT);
    }

    public override long Bind(ProgramThread thread, SocketAddress address)
    {
        if (address.Family != AF_UNIX) return -EINVAL;
        if (Name is not null) return address.Path is null ? 0 : -EINVAL;
        var name = address.Path ?? DrawName();
        if (name[0] == '\0' && FindAbstract(name) is not null) return -EADDRINUSE;
        if (name[0] != '\0' && CreateFile(thread, name) is < 0 and var error) return error;
        Name = name;
        Machine.Network.Add(this);
        return 0;
    }

    protected override void Close()
    {
        Machine.Network.Remove(this);
        Incoming.Clear();
        CallBack();
    }

    /// <summary>Finds the socket of the same type that has an address.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    protected long Find(ProgramThread thread, SocketAddress address, out UnixSocket? found)
    {
        found = null;
        if (address is not { Family: AF_UNIX, Path: { } name }) return -EINVAL;
        if (name[0] == '\0') return (found = FindAbstract(name)) is null ? -ECONNREFUSED : 0;
        if (StateOf(thread, name) is not { Mode: var mode } state) return -ENOENT;
        var path = thread.Sandbox.Files.Resolve(thread, PathOf(thread, name), followsLink: true);
        var (user, group) = thread.Sandbox.Table.InodeAt(path ?? "").Owner;
        var rights = new Rights(0, (uint)user, (uint)group, (uint)user, (uint)group, mode);
        if (!rights.Allow(thread, Rights.Write)) return -EACCES;
        if ((mode & S_IFMT) == S_IFSOCK) found = Others.FirstOrDefault(other => other._file == state.Id);
        return found is null ? -ECONNREFUSED : found.Kind != Kind ? -EPROTOTYPE : 0;
    }

    /// <summary>Gets whether an address is the socket of the container engine.</summary>
    protected static bool IsOfEngine(ProgramThread thread, SocketAddress address) =>
        address is { Family: AF_UNIX, Path: [not '\0', ..] name } && thread.Process.Host.Program.EngineSockets
            .Any(path => thread.Sandbox.Files.StateAt(path) is { } own && own.Id == StateOf(thread, name)?.Id);

    /// <summary>A socket that asks for credentials gets a name before it talks.</summary>
    protected void BindIfAsking(ProgramThread thread)
    {
        if (Name is null && Option(SOL_SOCKET, SO_PASSCRED) != 0) Bind(thread, new SocketAddress(AF_UNIX));
    }

    /// <summary>Lets a socket try again when this one has room.</summary>
    protected long TurnAway(UnixSocket other)
    {
        if (!(_turnedAway ??= []).Contains(other)) _turnedAway.Add(other);
        return -EAGAIN;
    }

    protected void CallBack()
    {
        (var sockets, _turnedAway) = (_turnedAway, null);
        foreach (var socket in sockets ?? []) socket.Notify(POLLOUT);
    }

    protected bool IsTooLong(long length) => !IsStream && length > Option(SOL_SOCKET, SO_SNDBUF) - Reserve;

    /// <summary>Sends as much as its buffer has room for to a socket that takes it.</summary>
    protected long SendTo(UnixSocket receiver, ProgramThread thread, ReadOnlySpan<Block> memory, Envelope? envelope)
    {
        var (buffer, sent) = (Option(SOL_SOCKET, SO_SNDBUF), 0);
        if (_charged >= buffer) return -EAGAIN;
        if (TakeMessage(thread, memory, Math.Min(Length(memory), buffer)) is not { } bytes) return -EFAULT;
        if (ReadControl(thread, envelope, out var claimed, out var files) is < 0 and var error) return error;
        var credentials = claimed
            ?? (WantsCredentials || receiver.WantsCredentials ? Credentials.Of(thread, false) : Credentials.Unknown);
        do
        {
            var count = IsStream ? Math.Min(bytes.Length - sent, Math.Min(MaxPiece, buffer / 2)) : bytes.Length;
            receiver.Incoming.Add(new UnixMessage(this, count == bytes.Length ? bytes : bytes[sent..(sent + count)])
            {
                Date = IsStream ? 0 : Host.Clock.Date,
                Credentials = credentials,
                Files = sent == 0 ? files : null,
            });
            sent += count;
        }
        while (sent < bytes.Length && _charged < buffer);
        Machine.Log.Add(bytes.AsSpan(0, sent));
        receiver.OnReceived();
        return sent;
    }

    protected virtual void OnReceived() => Notify(POLLIN);

    /// <summary>Reads the next message, or the next bytes of a stream. There must be some.</summary>
    protected long GiveNext(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        var (first, asks) = (Incoming.First!, Option(SOL_SOCKET, SO_PASSCRED) != 0);
        var (bytes, files) = (first.Rest, first.Files);
        if (IsStream) (bytes, files) = Incoming.Peek(Length(memory), asks);
        var result = GiveMessage(thread, memory, bytes.Span, flags, envelope);
        if (result < 0 && IsStream) return result;
        if (result >= 0 && envelope is not null)
        {
            envelope.Clear();
            if (first.Sender.Name is not null) envelope.Address = first.Sender.Own;
            if (!IsStream) AddDate(envelope, first.Date);
            if (asks) envelope.Add(SOL_SOCKET, SCM_CREDENTIALS, Bytes(first.Credentials));
            files?.Give(thread, envelope, flags);
        }

        if (!flags.HasFlag(MSG_PEEK)) Incoming.Remove(bytes.Length);
        CallBack();
        return result;
    }

    private IEnumerable<UnixSocket> Others => Machine.Network.On<UnixSocket>(Host);

    private static long ReadControl(
        ProgramThread thread, Envelope? envelope, out Credentials? claimed, out PassedFiles? files)
    {
        (claimed, files) = (null, null);
        if (envelope is not { Given.Count: > 0 }) return 0;
        var descriptors = new List<int>();
        foreach (var (_, type, content) in envelope.Given.Where(static message => message.Level == SOL_SOCKET))
        {
            if (type == SCM_RIGHTS) descriptors.AddRange(MemoryMarshal.Cast<byte, int>(content));
            else if (type != SCM_CREDENTIALS || content.Length != Credentials.Size) return -EINVAL;
            else claimed = MemoryMarshal.Read<Credentials>(content);
        }

        if (descriptors.Count > PassedFiles.MaxCount) return -EINVAL;
        if (claimed?.CheckFor(thread) is < 0 and var error) return error;

        // They go with the first part of a long write.
        var passes = descriptors.Count > 0 && thread.Transferred == 0;
        return passes ? PassedFiles.Take(thread, [.. descriptors], out files) : 0;
    }

    private static FileState? StateOf(ProgramThread thread, string name) =>
        thread.Sandbox.Files.StateAt(PathOf(thread, name));

    private static string PathOf(ProgramThread thread, string name) =>
        thread.Sandbox.Files.FullPath(thread.Tracee, Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(name)));

    /// <summary>Ends the present call in the kernel, which creates the file by which others find the socket.</summary>
    private long CreateFile(ProgramThread thread, string name)
    {
        const int mode = S_IFSOCK | 0b111_111_111;
        var path = thread.Buffer();
        thread.Tracee.Write(path, Field(name, name.Length + 1));
        thread.Tracee.Registers.Call = SystemCall.mknodat;
        thread.Tracee.Registers.Arguments = CallArguments.Of([AT_FDCWD, (long)path, mode]);
        if (thread.RunInKernel() is < 0 and var error) return error == -EEXIST ? -EADDRINUSE : error;

        // The kernel may have given it the number of a removed file.
        _file = StateOf(thread, name)?.Id;
        foreach (var other in Others.Where(other => other._file == _file)) other._file = null;
        return 0;
    }

    private UnixSocket? FindAbstract(string name) =>
        Others.FirstOrDefault(other => other.Kind == Kind && other.Name == name);

    private string DrawName() =>
        Machine.Network.DrawName() is var name && FindAbstract(name) is null ? name : DrawName();
}
