using Faultline.Programs.Outside;
using Faultline.Programs.Probing;
using Faultline.Programs.Protocols;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>Says what a run has missed outside its project, and which calls TLS has hidden.</summary>
internal static class OutsideNotes
{
    public static IEnumerable<RunNote> Of(BoundCluster cluster, OutsideUse use) =>
        MissingStubs(cluster, use).Concat(use.Gaps).Select(static text => new RunNote(NoteKind.Happened, text));

    /// <summary>Gets a phrase for each link between services whose calls have no names.</summary>
    public static IEnumerable<string> UnnamedCalls(BoundCluster cluster, ProbeResult probed)
    {
        foreach (var ((caller, callee), protocol) in probed.Encrypted)
        {
            if (caller == callee || caller.IsClient) continue;
            var remedy = protocol switch
            {
                ProtocolNames.Postgres => "set `PGSSLMODE=disable`, or `sslmode=disable` in the connection string",
                ProtocolNames.MySql => "start MySQL with `--tls-version=`, or MariaDB with `--skip-ssl`",
                _ => "turn TLS off between them",
            };
            yield return $"which calls {cluster.NameOf(caller)} makes to {cluster.NameOf(callee)}: TLS hides their "
                + $"names. To test each call, {remedy}";
        }
    }

    private static IEnumerable<string> MissingStubs(BoundCluster cluster, OutsideUse use)
    {
        var asked = use.UnknownNames.Where(lookup => !IsInside(cluster.Spec, lookup.Name)).ToList();
        if (asked.Count == 0) yield break;
        var askers = asked.Select(lookup => cluster.NameOf(lookup.Asker)).Distinct();
        var names = asked.Select(static lookup => lookup.Name).Distinct().Order(StringComparer.Ordinal).ToList();
        var stubs = names.Select(static name => IsForMail(name) ? $"{name}: {{mail: true}}" : $"{name}: {{}}");
        yield return $"{string.Join(", ", askers)} asked for {string.Join(", ", names)}, but a simulation has no "
            + $"internet. For a stub, add {cluster.Spec.Quote($"stubs: {{{string.Join(", ", stubs)}}}")}";
    }

    /// <summary>The names of the project fail too, while their hosts or the name server are down.</summary>
    private static bool IsInside(ClusterSpec spec, string name) => StubReader.OwnerOf(spec, name) is not null
        || spec.Nodes.Any(node => node.Stub is { } stub && Stub.Covers(stub.Host, name));

    private static bool IsForMail(string name) =>
        name.Contains("smtp", StringComparison.Ordinal) || name.StartsWith("mail.", StringComparison.Ordinal);
}
