using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;

namespace Faultline.Workbench.Specs;

/// <summary>The text that tells client programs what to do, and when: <c>4s c1 put, 7.5s c2 get</c>.</summary>
/// <remarks>
/// A fourth word is the seed from which the client chooses the details of a step. A shrunk script has it only if the
/// client has printed it, so older clients never get one.
/// </remarks>
internal static class ClientScript
{
    /// <summary>The text with which clients choose their operations.</summary>
    public const string Random = "random";

    /// <summary>The text of a script without steps.</summary>
    public const string Empty = "none";

    /// <summary>Linux refuses arguments and variables of 128 KiB.</summary>
    public const int MaxLength = 100_000;

    /// <summary>Reads a script.</summary>
    /// <param name="text">The script.</param>
    /// <param name="kinds">The operations that clients know.</param>
    /// <param name="clients">The number of clients; null if the steps name nodes.</param>
    /// <returns>The steps.</returns>
    /// <exception cref="FormatException">It is invalid; the message completes "option script ".</exception>
    public static IReadOnlyList<ScriptedOperation> Parse(string text, IReadOnlyList<string> kinds, int? clients)
    {
        if (text.Length > MaxLength) throw new FormatException($"is too long: write at most {MaxLength} characters");
        return text == Empty
            ? []
            : [.. text.Split(',', StringSplitOptions.TrimEntries).Select(step => ParseStep(step, kinds, clients))];
    }

    /// <summary>Writes a script as clients get it: ordered by time, and with times in seconds.</summary>
    public static string Format(IReadOnlyList<ScriptedOperation> steps) => steps.Count == 0
        ? Empty
        : string.Join(", ", steps.OrderBy(static step => step.Time).Select(static step => string.Create(
            CultureInfo.InvariantCulture,
            $"{step.Time.TotalSeconds:0.#######}s {step.Client} {step.Operation} {SeedOf(step)}")
            .TrimEnd()));

    /// <summary>Creates a step. A seed that is no whole number is left out.</summary>
    public static ScriptedOperation Step(TimeSpan time, NodeId client, string kind, string? seed = null) =>
        new() { Time = time, Client = client, Operation = new Kind(kind, SeedOf(seed)) };

    /// <summary>Gets the seed of a step; null for none.</summary>
    public static ulong? SeedOf(ScriptedOperation step) => (step.Operation as Kind)?.Seed;

    private static ulong? SeedOf(string? text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed : null;

    private static ScriptedOperation ParseStep(string step, IReadOnlyList<string> kinds, int? clients)
    {
        if (step.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [var when, var who, var kind, .. var rest]
            || (rest is not [] && (clients is null || rest is not [var seed] || SeedOf(seed) is null))
            || !Duration.TryParse(when, out var time) || time < TimeSpan.Zero)
        {
            var (host, parts) = clients is null ? ("n1", "a node and a command") : ("c1", "a client and an operation");
            if (clients is not null && step.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length > 3)
                parts = "a client, an operation and perhaps a whole number as its seed";
            var example = $"5s {host} {kinds[0]}, 7s {host} {kinds[0]}";
            throw Invalid($"write {Random}, or steps with a time, {parts}, such as \"{example}\"");
        }

        if (!NodeId.TryParse(who, out var client) || client.IsClient == clients is null || -client.Number > clients)
        {
            throw Invalid(clients is null ? "the services are n1, n2 and so on"
                : clients == 1 ? "the only client is c1" : $"the clients are c1 to c{clients}");
        }

        return kinds.Contains(kind)
            ? Step(time, client, kind, rest.FirstOrDefault())
            : throw Invalid(
                $"{(clients is null ? "the commands are" : "the clients know")} {string.Join(", ", kinds)}");

        FormatException Invalid(string remedy) => new($"cannot have \"{step}\": {remedy}");
    }

    /// <summary>An operation whose details the client chooses, from a seed if it has one.</summary>
    private sealed record Kind(string Name, ulong? Seed) : Operation
    {
        public override string ToString() => Name;
    }
}
