using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Programs.Http;
using Faultline.Programs.Outside;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the key <c>stubs</c>. Each stub becomes a node, after those of the project.</summary>
internal static partial class StubReader
{
    private static readonly string[] Keys = ["responses", "openapi", "mail", "ports"];

    /// <summary>The longest name that Linux has for its own host.</summary>
    private const int MaxHostName = 64;

    /// <exception cref="BadInputException">A stub is invalid, or has the name of another host.</exception>
    public static ClusterSpec AddTo(ClusterSpec spec, YamlMap file, RecordedPlace? place)
    {
        var all = file.Part("stubs");
        foreach (var (key, value) in all.Node.Children)
        {
            var position = all.PositionOf(key);
            var host = all.TextOf(key).ToLowerInvariant();
            CheckName(spec, host, position);
            if (file.Maps("search").Any(static item => item.Find("nodes") is not null))
                throw file.ErrorAt("search", "the number of nodes cannot vary in a file with stubs: remove `nodes`");
            var own = ComposeYaml.IsNull(value)
                ? all.Within([])
                : all.Within(value, "write a stub as a mapping with `responses`, `openapi` or `mail: true`");
            var document = DocumentOf(own, place);
            spec = spec with
            {
                Nodes = [.. spec.Nodes, NodeOf(spec, Read(own, host, document), position)],
                Files = document is null ? spec.Files : [.. spec.Files, document],
                HasAnySize = false,
            };
        }

        return spec;
    }

    /// <summary>Gets the host of a cluster that has a name; null for none.</summary>
    public static HostSpec? OwnerOf(ClusterSpec spec, string name) =>
        HostSpec.Expand(spec.Nodes, NodeId.Node).Concat(HostSpec.Expand(spec.Clients, NodeId.Client))
            .Where(host => NamesOf(host.Spec).Append(host.Name).Contains(name, StringComparer.OrdinalIgnoreCase))
            .Select(static host => host.Spec).FirstOrDefault();

    private static IEnumerable<string?> NamesOf(HostSpec host) => (host.Policy.Network?.Networks ?? [])
        .SelectMany(static network => network.Names.Select(name => $"{name}.{network.Network}").Concat(network.Names))
        .Concat(host.Policy.Aliases).Append(host.HostName);

    private static void CheckName(ClusterSpec spec, string host, Position position)
    {
        if (!HostName.IsMatch(host) || host == "localhost" || NodeId.TryParse(host, out _))
            throw position.Error($"a stub cannot be \"{host}\": write a host name such as api.example.com");
        if (OwnerOf(spec, host) is { } owner)
            throw position.Error($"the stub {host} would shadow {owner.Name}, which has that name: remove one of them");
        if (spec.Nodes.Sum(static node => node.Count) >= ClusterSpec.MaxHosts)
            throw position.Error($"a run has at most {ClusterSpec.MaxHosts} nodes and stubs: remove some");
    }

    private static string? DocumentOf(YamlMap stub, RecordedPlace? place)
    {
        if (stub.Text("openapi") is not { } name) return null;
        if (name is "" || name.Any(char.IsControl) || name.Contains("://", StringComparison.Ordinal))
            throw stub.Refusal("openapi", "the path of a file");
        var folder = Path.GetDirectoryName(Path.GetFullPath(stub.PositionOf("openapi").File))!;
        var path = Path.GetFullPath(name, folder);
        path = place?.Confine(path) ?? path;
        return File.Exists(path) ? path : throw stub.ErrorAt("openapi", $"there is no file {name}: check its path");
    }

    private static Stub Read(YamlMap stub, string host, string? document)
    {
        stub.AllowOnly(Keys);
        var httpKey = stub.FirstOf("responses", "openapi");
        if (stub.Is("mail"))
        {
            if (httpKey is not null) throw stub.ErrorAt(httpKey, $"a stub for mail has no HTTP: remove `{httpKey}`");
            return new Stub(host, PortsOf(stub, 25, 465, 587, 2525)) { IsMailSink = true };
        }

        var routes = ResponseReader.Read(stub.Part("responses"));
        if (document is not null) routes.AddRange(OpenApiRoutes.Read(document));
        if (httpKey is null) routes.Add(new StubRoute("*", "*", HttpResponse.Json(200, "{}")));
        return new Stub(host, PortsOf(stub, 80, 443)) { Routes = routes };
    }

    private static int[] PortsOf(YamlMap stub, params int[] usual)
    {
        int PortOf(YamlNode item) => Parsers.Whole(1, ushort.MaxValue)(stub.TextOf(item), out var port)
            ? port
            : throw stub.Error(item, $"a port cannot be \"{item}\": write a number such as 8443");
        return [.. usual.Union(stub.Items("ports").Select(PortOf))];
    }

    private static HostSpec NodeOf(ClusterSpec spec, Stub stub, Position position)
    {
        var name = stub.Host.Replace("*", "any", StringComparison.Ordinal);
        IReadOnlyList<string> names = [stub.Host];
        var networks = spec.Nodes.Concat(spec.Clients).SelectMany(static host => host.Policy.Network?.Networks ?? [])
            .Select(network => (network.Network, names)).Distinct();
        return new HostSpec(position, name, [new ProgramSpec(position, Command: null)], Environment: [], Image: null)
        {
            Stub = stub,
            HostName = name[..Math.Min(name.Length, MaxHostName)],
            IsDependency = true,
            GetsRequests = false,
            Exclude = ["disk"],
            Policy = new ContainerOptions(name)
            {
                Aliases = names,
                Network = spec.Section is null ? null : new NetworkOptions { Networks = [.. networks] },
            },
        };
    }

    [GeneratedRegex(@"\A(?=.{1,200}\z)(\*\.)?([a-z0-9][a-z0-9_-]{0,62}\.)*[a-z][a-z0-9_-]{0,62}\z")]
    private static partial Regex HostName { get; }
}
