using System.Runtime.CompilerServices;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>What an option of sockets does. Most are one number, which reads back as it was set.</summary>
/// <param name="Number">The kernel's number, within its level.</param>
/// <param name="Default">Its value before it is set.</param>
/// <param name="Name">The kernel's name.</param>
internal sealed record SocketOption(
    int Number, int Default = 0, [CallerArgumentExpression(nameof(Number))] string Name = "")
{
    /// <summary>Changes a socket, and the value to what reads back.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public delegate long Writer(SimulatedSocket socket, ref byte[] value);

    /// <summary>Gets the fewest and the most bytes that count of a value.</summary>
    public (int Least, int Most) Size { get; init; } = (sizeof(int), sizeof(int));

    /// <summary>
    /// Gets the number that Linux keeps for a given one, or null if it refuses that; null for any number.
    /// </summary>
    public Func<int, int?>? Keep { get; init; }

    /// <summary>
    /// Gets what answers for it, with null if that needs a connection; null if the value that was set does.
    /// </summary>
    public Func<SimulatedSocket, byte[]?>? Read { get; init; }

    /// <summary>
    /// Gets what setting it does; null if the socket looks it up, or no simulated network could show it.
    /// </summary>
    public Writer? Write { get; init; }

    /// <summary>Gets for which sockets it lacks an effect that it has on Linux; null for none.</summary>
    public Predicate<SimulatedSocket>? IsPretended { get; init; }

    /// <summary>Gets whether it is here only for its name, and fails as on a kernel without it.</summary>
    public bool IsMissing { get; private init; }

    /// <summary>Gets an option that is on or off.</summary>
    public static SocketOption Flag(
        int number, int first = 0, [CallerArgumentExpression(nameof(number))] string name = "") =>
        new(number, first, name) { Keep = static value => value == 0 ? 0 : 1 };

    /// <summary>Gets an option with limits. If the lower one is -1, that means the default.</summary>
    public static SocketOption Limited(
        int number, int first, int least, int most, [CallerArgumentExpression(nameof(number))] string name = "") =>
        new(number, first, name) { Keep = value => value < least || value > most ? null : value == -1 ? first : value };

    public static SocketOption Pretended(
        int number, int first = 0, [CallerArgumentExpression(nameof(number))] string name = "") =>
        new(number, first, name) { IsPretended = static _ => true };

    public static SocketOption Missing(int number, [CallerArgumentExpression(nameof(number))] string name = "") =>
        new(number, 0, name) { IsMissing = true };

    public static SocketOption ReadOnly(
        int number, Func<SimulatedSocket, int?> read, [CallerArgumentExpression(nameof(number))] string name = "") =>
        new SocketOption(number, 0, name).ReadAs(read).Refused(ENOPROTOOPT);

    /// <summary>Gets the same option, whose number a socket tells.</summary>
    public SocketOption ReadAs(Func<SimulatedSocket, int?> read) =>
        this with { Read = socket => read(socket) is { } number ? Bytes(number) : null };

    /// <summary>Gets the same option, which no program can set.</summary>
    public SocketOption Refused(int error) => this with { Write = (_, ref _) => -error };

    /// <summary>Gets the same option, with what its number does to one kind of sockets.</summary>
    public SocketOption For<T>(Action<T, int> apply)
        where T : SimulatedSocket => this with
        {
            Write = (socket, ref value) =>
            {
                if (socket is T wanted) apply(wanted, ReadInt(value));
                return 0;
            },
        };

    /// <summary>Gets the same option, with what its number does to TCP.</summary>
    public SocketOption ForTcp(Action<TcpOptions, int> apply) =>
        For<InternetStream>((stream, number) => stream.Configure(() => apply(stream.Tcp.Options, number)));
}
