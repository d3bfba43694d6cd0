using System.Runtime.InteropServices;
using Faultline.Programs;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Files;

/// <summary>What a run of Linux programs has taken from the machine. A replay names what differs.</summary>
public sealed record RunMachine
{
    /// <summary>The values of <see cref="Sandbox"/>.</summary>
    public const string Namespaces = "namespaces", Emulated = "emulated";

    private const int MaxNamed = 8;

    /// <summary>The kind of sandbox: <c>namespaces</c> or <c>emulated</c>.</summary>
    public required string Sandbox { get; init; }

    /// <summary>The CPU architecture, such as <c>X64</c>.</summary>
    public required string Architecture { get; init; }

    /// <summary>A hash of each program outside an image, by its path.</summary>
    public required IReadOnlyDictionary<string, string> Programs { get; init; }

    /// <summary>
    /// A checksum of each environment variable that programs inherit. It has 8 bits, so that it reveals no secret.
    /// </summary>
    public required IReadOnlyDictionary<string, string> Variables { get; init; }

    /// <summary>Describes this machine for a run; null if it has no Linux programs.</summary>
    internal static RunMachine? Of(CompletedRun run) => run.Setup.System is not ProgramSystem system ? null : new()
    {
        Sandbox = system.HasNamespaces ? Namespaces : Emulated,
        Architecture = $"{RuntimeInformation.ProcessArchitecture}",
        Programs = Sorted(run.Inputs.Programs.Where(static one => one.Image is null).Select(static one => one.File)
            .Distinct().Select(path => (path, FileHash.Sha256(run.Setup.Engine.FileAt(path))?[..16] ?? ""))),
        Variables = Sorted(system.Variables.Where(_ => system.Usual.Hosts.Any(static one => one.Image is null))
            .Select(static one => (one.Key, FormattableString.Invariant($"{StableHash.Of(one.Value) & 0xff:x2}")))),
    };

    /// <summary>Says that this machine cannot have the sandbox of a recording.</summary>
    internal static string LackOfNamespaces =>
        "the run was recorded with namespaces, and programs get other addresses without them: "
        + $"{MachineCheck.Result.RemedyForNamespaces}, or record it with FAULTLINE_SANDBOX={Emulated}";

    /// <summary>Gets a sentence for each difference from the machine of a replay.</summary>
    internal IEnumerable<string> Differences(RunMachine now)
    {
        if (Architecture != now.Architecture)
            yield return $"the run was recorded on {Architecture}, and this machine is {now.Architecture}";
        if (Sandbox != now.Sandbox)
        {
            yield return Sandbox == Namespaces
                ? LackOfNamespaces
                : "the run was recorded without namespaces: unset FAULTLINE_SANDBOX";
        }

        foreach (var (path, hash) in now.Programs.Where(one => Programs.GetValueOrDefault(one.Key) != one.Value))
        {
            if (Programs.ContainsKey(path)) yield return $"{path} differs from the recorded program";
            else if (Programs.Keys.Except(now.Programs.Keys).FirstOrDefault(other => Programs[other] == hash
                || Path.GetFileName(other) == Path.GetFileName(path)) is { } other && Programs[other] != hash)
                yield return $"{path} runs in place of {other}, and differs from it";
        }

        string[] changed = [.. Variables.Keys.Union(now.Variables.Keys).Order(StringComparer.Ordinal)
            .Where(name => Variables.GetValueOrDefault(name) != now.Variables.GetValueOrDefault(name))];
        if (changed is []) yield break;
        var more = changed.Length > MaxNamed ? $" and {changed.Length - MaxNamed} more" : "";
        yield return $"these environment variables differ: {string.Join(", ", changed.Take(MaxNamed))}{more}; "
            + "with `variables: fixed` in the file, programs get none from the shell";
    }

    private static SortedDictionary<string, string> Sorted(IEnumerable<(string, string)> pairs) =>
        new(pairs.ToDictionary(), StringComparer.Ordinal);
}
