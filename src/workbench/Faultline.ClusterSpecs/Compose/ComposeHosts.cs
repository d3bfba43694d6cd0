using System.Net;
using Faultline.Programs;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Compose;

/// <summary>Describes the services of a compose file as hosts.</summary>
/// <remarks>Each container is a node, unless the key <c>clients</c> of <c>x-faultline</c> names its service.</remarks>
internal static class ComposeHosts
{
    /// <summary>The keys of a client that is a service.</summary>
    public static readonly string[] OfClient = ["service", "name", "count", "command", "environment", "processors"];

    private const string ExcludeLabel = "com.antithesis.exclude_from_faults";

    /// <summary>Gets the hosts, and the defaults in which a compose file differs from a cluster file.</summary>
    /// <param name="file">The project.</param>
    /// <param name="command">The command of its <see cref="ComposeFile.AddedClient"/>; null for its own.</param>
    public static ClusterSpec Read(ComposeFile file, IReadOnlyList<string>? command = null)
    {
        file.RequireRunnable();
        var settings = file.Settings;
        settings.AllowOnly(ComposeFile.Entries);
        foreach (var service in file.Services) service.Own.AllowOnly(NodeReader.Keys);
        var services = InOrder(file, [.. file.Services.Where(service => !file.Clients.Contains(service.Name))]);

        // Further replicas come last, so that each service keeps its number.
        List<ComposeContainer> nodes =
        [
            .. services.SelectMany(static service => Enumerable.Range(1, service.Replicas)
                .Select(number => new ComposeContainer(service, number))).OrderBy(static one => one.Number > 1),
        ];
        var addresses = ComposeAddresses.Of(file, nodes.ConvertAll(static node => node.Service));
        var count = $"{nodes.Count}";
        if (settings.Maps("search").Any(item => item.Words("nodes").Any(one => one != count)))
            throw settings.ErrorAt("search", "the nodes of a compose file are its services: remove `nodes`");
        var clients =
            settings.FirstOf("clients", "setup", "finally") is null ? [] : HostReader.ReadClients(settings, ClientIn);
        if (file.Services.FirstOrDefault(one => one.Name == file.AddedClient) is { } added)
        {
            var (host, place) = (ClientOf(added), added.Map.PositionOf("command"));
            var words = command is null ? host.Programs[0].Command : ProbeReader.CommandOf(command, place);
            clients.Add(host with { Programs = [new ProgramSpec(place, words)] });
        }

        return new ClusterSpec(
            file.Map.Path, "services of a compose file",
            [.. nodes.Zip(addresses, (node, address) => NodeOf(file, nodes, node, address))], clients)
        {
            ProjectName = file.Name,
            Start = FaultStart.AfterSetUp,
            StartLimit = ClusterReader.SlowStart,
            UsualFaults = "crash,partition,pause",
            RunsTemplates = true,
            ChoosesDate = true,
            AwaitsSetUp = settings.Text("ready") switch
            {
                null => null,
                "antithesis_setup" => true,
                "services" => false,
                _ => throw settings.Refusal(
                    "ready", "services, or antithesis_setup if a program says when the set-up is complete"),
            },
            Section = ComposeFile.Own,
            Builds = ComposeBuilds.Read(file),
            Files = file.Loader.Files,
            Inputs = file.Loader.Inputs,
            Notes = [.. file.Notes],
            IgnoredKeys = [.. file.Ignored.Where(static key => !HarmlessKeys.Has(key))],
        };

        HostSpec? ClientIn(YamlMap client)
        {
            if (client.Text("service") is not { } name) return null;
            client.AllowOnly(OfClient);
            return ClientOf(file.Services.FirstOrDefault(one => one.Name == name) ?? throw client.Refusal(
                "service", $"one of {string.Join(", ", file.Services.Select(static one => one.Name))}"));
        }

        HostSpec ClientOf(ComposeService service)
        {
            var network = ComposeNetworks.Of(file, new(service, 1), other => HostsOf(nodes, service, other)[0]);
            return HostOf(file, service) with { Policy = ContainerOptions.Plain with { Network = network } };
        }
    }

    /// <summary>Gets what a service has as a client too.</summary>
    private static HostSpec HostOf(ComposeFile file, ComposeService service)
    {
        var (map, (variable, path)) = (service.Map, ContainerOptions.StopFaults);
        var command = service.Command is { } words ? new CommandSpec(Literals(map, "command", words)) : null;
        var entrypoint =
            service.Entrypoint is not { } first ? null : Literals(map, "entrypoint", first is [""] ? [] : first);
        var user = map.Word("user") is { } name ? Literal(map, "user", name) : null;
        return new HostSpec(
            map.PositionOf(map.Node), service.Name,
            [new ProgramSpec(map.PositionOf("command"), command) { Restart = service.Restart }],
            VariablesOf(map, [(variable, path), .. service.Environment.Select(static one => (one.Key, one.Value))]),
            ImageOf(file, service) with
            {
                Entrypoint = entrypoint,
                User = user,
                Folder = FolderOf(map),
                Mounts = [.. VolumesFrom.MountsOf(file, service)],
                Shared =
                [
                    .. VolumesFrom.SharedOf(file, service).Select(one => new SharedImage(one.Name, ImageOf(file, one))),
                ],
                Features = service.Features,
            })
        {
            Limits = service.Limits,
        };
    }

    private static ImageSpec ImageOf(ComposeFile file, ComposeService service) =>
        new(Literal(service.Map, "image", service.Image), Entrypoint: null, User: null)
        {
            Archives = file.Settings.Words("images"),
            MayPull = service.Map.Word("pull_policy") != "never",
        };

    private static HostSpec NodeOf(
        ComposeFile file, List<ComposeContainer> nodes, ComposeContainer container, IPAddress address)
    {
        var (service, map) = (container.Service, container.Service.Map);
        var network = ComposeNetworks.Of(file, container, other => HostsOf(nodes, service, other)[0]);
        var needed = service.DependsOn.Where(one => file.Services.Any(other => other.Name == one.Name))
            .SelectMany(one => HostsOf(nodes, service, one.Name), (one, host) => (host, one.State, one.IsRequired))
            .ToList();
        var isJob = file.Services.Any(other =>
            other.DependsOn.Any(one => one.Name == service.Name && one.State == ContainerState.Completed));
        var built =
            nodes.Select(static one => one.Service).Where(static one => one.Map.Given("build") is not null).ToList();
        return NodeReader.Complete(service.Own, [service.Own], HostOf(file, service) with
        {
            Name = container.Name,
            IsDependency = built.Count > 0 && !built.Exists(one => one.Image == service.Image),
            Service = new(
                service.Name, service.Replicas > 1 ? $"{file.Name}-{service.Name}-{container.Number}" : null,
                HasFixedAddress: service.Address is not null),
            HostName = (network.SharedWith is { } owner ? nodes[owner.Number - 1] : container).HostName,
            Health = HealthReader.Read(map.Part("healthcheck"), isLiteral: true),
            PostStart = [.. map.Maps("post_start").Select(HookOf)],
            StopSignal = map.Word("stop_signal"),
            Exclude = [.. ExcludedBy(service), .. isJob ? ["all"] : Array.Empty<string>()],
            Policy = new ContainerOptions(container.Name)
            {
                Aliases = [.. network.Networks.SelectMany(static one => one.Names).Distinct()],
                Address = address,
                Network = network,
                DependsOn = [.. needed.Select(static one => (one.host, one.State))],
                Optional = [.. needed.Where(static one => !one.IsRequired).Select(static one => one.host)],
                Needed = isJob ? ContainerState.Completed
                    : service.HasTcpPorts && network.SharedWith is null ? ContainerState.Ready
                    : ContainerState.Started,
                Listing = ComposeNetworks.ListingOf(file, container),
                DeclaredPorts = [.. service.TcpPorts],
                MaxRestarts = service.MaxRestarts,
                StopGrace = NodeReader.ReadGrace(map),
                AcceptedExitCodes = [0],
            },
        });
    }

    /// <summary>Gets the nodes of a service that another one needs.</summary>
    private static NodeId[] HostsOf(List<ComposeContainer> nodes, ComposeService needing, string name) =>
        nodes.Index().Where(node => node.Item.Service.Name == name).Select(static node => NodeId.Node(node.Index + 1))
            .ToArray() is [_, ..] hosts
            ? hosts
            : throw needing.Map.ErrorAt(
                "depends_on", $"{needing.Name} depends on {name}, which is a client and starts after it: remove that");

    private static IEnumerable<string> ExcludedBy(ComposeService service) => service.Map.Pairs("labels")
        .Where(static label => label.Name == ExcludeLabel).SelectMany(static label =>
            label.Value?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [])
        .Select(group => NodeReader.FaultGroups.Contains(group) ? group : throw service.Map.ErrorAt("labels",
            $"{service.Name} cannot be excluded from \"{group}\": there are "
            + string.Join(", ", NodeReader.FaultGroups)));

    private static HookSpec HookOf(YamlMap hook) => hook.Command("command") is [_, ..] words
        ? new HookSpec(
            new CommandSpec(Literals(hook, "command", words)), VariablesOf(hook, hook.Pairs("environment")),
            FolderOf(hook), hook.Word("user"))
        : throw hook.ErrorAt("command", "this hook needs a command");

    private static string? FolderOf(YamlMap map) => map.Word("working_dir") is null or ['/', ..]
        ? map.Word("working_dir")
        : throw map.Refusal("working_dir", "a full path, such as /app");

    private static Template Literal(YamlMap map, string key, string text) =>
        new(text, map.PositionOf(key), IsLiteral: true);

    private static Template[] Literals(YamlMap map, string key, IEnumerable<string> words) =>
        [.. words.Select(word => Literal(map, key, word))];

    private static (string, Template?)[] VariablesOf(YamlMap map, IEnumerable<(string Name, string? Value)> pairs) =>
        [.. pairs.Select(pair => (pair.Name, pair.Value is null ? null : Literal(map, "environment", pair.Value)))];

    /// <summary>Faults know a service such as n2 by its number, so it must have that place.</summary>
    private static List<ComposeService> InOrder(ComposeFile file, List<ComposeService> nodes)
    {
        if (nodes.Count == 0)
            throw file.Settings.ErrorAt("clients", "all services are clients: leave one for them to use");
        var numbered =
            nodes.Select(static node => (Node: node, Id: NodeId.TryParse(node.Name, out var id) ? id : default))
            .Where(static one => !one.Id.IsNone).OrderBy(static one => one.Id.Number).ToList();
        nodes.RemoveAll(node => numbered.Exists(one => one.Node == node));
        foreach (var (node, id) in numbered)
        {
            if (id.IsClient || id.Number > nodes.Count + 1)
            {
                throw file.Map.Part("services").ErrorAt(
                    node.Name,
                    $"Faultline calls another host {id}: rename this service, and give it `hostname: {node.Name}`");
            }

            nodes.Insert(id.Number - 1, node);
        }

        return nodes;
    }
}
