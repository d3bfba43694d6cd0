using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Sessions;

/// <summary>A program in a simulation of its own, which code drives through its standard input and output.</summary>
/// <remarks>It has no other host to talk to, its files end with it, and it runs only while a method waits.</remarks>
internal sealed class PipedProgram : IDisposable
{
    private readonly Pipe _input = new() { IsFed = true };
    private readonly ProgramHosts _hosts;
    private ProgramProcess? _process;

    /// <param name="program">The program.</param>
    /// <param name="date">The date at which it starts.</param>
    /// <param name="cancellation">Ends it.</param>
    public PipedProgram(ProgramOptions program, DateTimeOffset date, CancellationToken cancellation)
    {
        var cluster = new ProgramCluster { Nodes = [program] };
        var world = new World(new WorldOptions
        {
            Seed = cluster.Seed,
            Cluster = cluster.Hosts,
            CreateNode = static _ => new ProgramNode(static () => { }),
            Kernel = ProgramNode.Kernel,
            Codec = IpPacket.Codec,
        });
        _hosts = new ProgramHosts(world, static _ => { }, calls: null, cancellation, date);
        try
        {
            var commands = ClusterHosts.Add(_hosts, cluster).Nodes[0].Commands;
            _hosts.Do(() => _process = commands.Start(
                program, new PipeEnd(Machine, _input, O_RDONLY).Attach(), bytes => Output.AddRange(bytes.Span),
                bytes => LastError = bytes.Length > 1 ? System.Text.Encoding.UTF8.GetString(bytes.Span) : LastError));
        }
        catch
        {
            _hosts.Dispose();
            throw;
        }
    }

    /// <summary>Gets what it has written, and the caller has not removed yet.</summary>
    public List<byte> Output { get; } = [];

    /// <summary>Gets what it has last written to its standard error.</summary>
    public string LastError { get; private set; } = "";

    public bool HasEnded => _process!.HasEnded;

    public DateTimeOffset Date => DateTimeOffset.UnixEpoch.AddTicks((Machine.Epoch + Machine.Now) / Machine.Tick);

    /// <summary>Gets its counted work so far, as in <see cref="ProgramWork"/>.</summary>
    public long Work => Machine.Hosts[0].Work;

    private Machine Machine => _hosts.Machine;

    public void Write(byte[] bytes) => _hosts.Do(() => _input.Add(bytes));

    /// <summary>Runs it until a condition holds, it ends, or a date has come.</summary>
    public void RunUntil(Func<bool> condition, DateTimeOffset limit)
    {
        var end = Machine.Now + ((limit - Date).Ticks * Machine.Tick);
        if (end <= Machine.Now) return;
        _hosts.Do(() => Machine.At(end, static () => { }));
        _hosts.Run(TimeSpan.FromTicks((end / Machine.Tick) + 1), () => HasEnded || Machine.Now >= end || condition());
    }

    public void Dispose() => _hosts.Dispose();
}
