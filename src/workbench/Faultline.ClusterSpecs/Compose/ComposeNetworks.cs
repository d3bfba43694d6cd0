using System.Net;
using Faultline.Programs;
using Faultline.Programs.Engine;
using Faultline.Workbench.Readers;

namespace Faultline.Workbench.Compose;

/// <summary>Gives the containers of a project their networks and names.</summary>
internal static class ComposeNetworks
{
    /// <summary>Gets the name that the engine has for a network or a volume.</summary>
    public static string RealName(ComposeFile file, string kind, string key)
    {
        var own = file.Map.Part(kind).Part(key);
        var external = own.Maps("external").FirstOrDefault();
        return own.Word("name") ?? external?.Word("name")
            ?? (external is not null || own.Is("external") ? key : $"{file.Name}_{key}");
    }

    /// <summary>Gets the place of a container.</summary>
    /// <param name="file">The project.</param>
    /// <param name="container">The container.</param>
    /// <param name="hostOf">Gets the host of a service.</param>
    public static NetworkOptions Of(ComposeFile file, ComposeContainer container, Func<string, NodeId> hostOf)
    {
        var service = container.Service;
        if (OwnerOf(file, service) is var owner && owner != service) return new() { SharedWith = hostOf(owner.Name) };
        var links = file.Services.SelectMany(static other => other.Links).Where(link => link[0] == service.Name);
        string[] common =
        [
            container.NameIn(file), service.Name,
            container.HostName, .. links.Select(link => service.CheckName(link[^1])),
        ];
        var networks = service.Map.Word("network_mode") == "none" ? []
            : service.Networks is [] ? [("default", service.Map.Within([]))]
            : service.Networks;
        return new NetworkOptions
        {
            Networks =
            [
                .. from network in networks
                   let aliases = network.Settings.Items("aliases").Select(service.Map.TextOf).Select(service.CheckName)
                   select (RealName(file, "networks", network.Name), (IReadOnlyList<string>)[.. common.Union(aliases)]),
            ],
            ExtraHosts =
            [
                .. service.Map.Hosts("extra_hosts")
                    .Select(host => (service.CheckName(host.Name), AddressOf(host.Address))),
            ],
            Ports =
            [
                .. from one in service.Ports
                   where one.Port is { Protocol: "tcp", Published: not null }
                   select (one.Port.Published!.Value, one.Port.Target),
            ],
        };

        IPAddress? AddressOf(string text) => text == "host-gateway" ? null
            : IPAddress.TryParse(text, out var address) ? address
            : throw service.Map.ErrorAt("extra_hosts", $"\"{text}\" is no address: write one, or host-gateway");
    }

    /// <summary>Gets the name and the labels by which a proxy finds a container.</summary>
    public static Listing ListingOf(ComposeFile file, ComposeContainer container) => new(container.NameIn(file),
    [
        .. container.Service.Map.Pairs("labels").Select(static label => (label.Name, label.Value ?? "")),
        ("com.docker.compose.project", file.Name),
        ("com.docker.compose.service", container.Service.Name),
        ("com.docker.compose.container-number", $"{container.Number}"),
        ("com.docker.compose.oneoff", "False"),
    ]);

    /// <summary>Gets the service whose network a service uses, which is mostly itself.</summary>
    public static ComposeService OwnerOf(ComposeFile file, ComposeService service) =>
        service.NetworkOwner is not { } name ? service
        : OwnerOf(file, file.Services.FirstOrDefault(other => other.Name == name) ?? throw service.Impossible(
            service.Map.Find("network_mode")!, $"it needs the network of {name}, which does not run"));
}

/// <summary>One container of a service.</summary>
/// <param name="Service">The service.</param>
/// <param name="Number">Its number among the replicas, from 1.</param>
internal sealed record ComposeContainer(ComposeService Service, int Number)
{
    /// <summary>Gets its name in faults, logs and reports.</summary>
    public string Name => Service.Replicas > 1 ? $"{Service.Name}-{Number}" : Service.Name;

    /// <summary>Gets the name that its programs see.</summary>
    public string HostName => Service.Map.Word("hostname") is { } own ? Service.CheckName(own) : Name;

    /// <summary>Gets the name that the engine has for it.</summary>
    public string NameIn(ComposeFile file) =>
        Service.Map.Word("container_name") ?? $"{file.Name}-{Service.Name}-{Number}";
}
