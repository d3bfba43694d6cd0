using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Engine;

/// <summary>Describes a container in the forms of Docker's API, with the fields that service discovery reads.</summary>
/// <param name="container">The container.</param>
/// <param name="networkOwner">The container whose network it uses; null for its own.</param>
internal sealed class ContainerJson(ListedContainer container, ListedContainer? networkOwner)
{
    private readonly JsonObject _image =
        JsonNode.Parse(container.Node.Version.Image?.Configuration ?? "{}")?["config"] as JsonObject ?? [];

    private NetworkOptions Network => container.Node.Policy.Network ?? new();

    private Machine Machine => container.Node.Host.Machine;

    private string? ImageName => container.Node.Version.Image?.Name;

    /// <summary>Gets its entry in the list of containers.</summary>
    public JsonObject Summary() => new()
    {
        ["Id"] = container.Id,
        ["Names"] = new JsonArray($"/{container.Name}"),
        ["Image"] = ImageName,
        ["Created"] = Machine.Epoch / Machine.Second,
        ["State"] = container.Status,
        ["Status"] = container.IsUp ? "Up" : "Exited",
        ["Labels"] = Labels(),
        ["Ports"] = new JsonArray(
            [.. Ports().Select(static port => new JsonObject { ["PrivatePort"] = port, ["Type"] = "tcp" })]),
        ["HostConfig"] = HostConfig(),
        ["NetworkSettings"] = new JsonObject { ["Networks"] = Networks() },
    };

    /// <summary>Gets the response to <c>docker inspect</c>.</summary>
    public JsonObject Details() => new()
    {
        ["Id"] = container.Id,
        ["Name"] = $"/{container.Name}",
        ["State"] = new JsonObject
        {
            ["Status"] = container.Status,
            ["Running"] = container.IsUp,
            ["Paused"] = container.Status == ListedContainer.Paused,
            ["Health"] = container.Health is { } health ? new JsonObject { ["Status"] = health } : null,
        },
        ["Config"] = new JsonObject
        {
            ["Hostname"] = container.Node.Host.Name,
            ["Image"] = ImageName,
            ["Labels"] = Labels(),
            ["ExposedPorts"] = ByPort(static _ => new JsonObject()),
        },
        ["HostConfig"] = HostConfig(),
        ["NetworkSettings"] = new JsonObject { ["Ports"] = ByPort(BindingsOf), ["Networks"] = Networks() },
    };

    public JsonObject Event(string action)
    {
        var attributes = Labels();
        attributes["name"] = container.Name;
        attributes["image"] = ImageName;
        var date = Machine.Epoch + Machine.Now;
        return new JsonObject
        {
            ["status"] = action,
            ["id"] = container.Id,
            ["Type"] = "container",
            ["Action"] = action,
            ["Actor"] = new JsonObject { ["ID"] = container.Id, ["Attributes"] = attributes },
            ["scope"] = "local",
            ["time"] = date / Machine.Second,
            ["timeNano"] = date,
        };
    }

    /// <summary>Gets the labels of its image, and over them its own.</summary>
    public JsonObject Labels()
    {
        var labels = _image["Labels"]?.DeepClone() as JsonObject ?? [];
        foreach (var (name, value) in container.Labels) labels[name] = value;
        return labels;
    }

    private SortedSet<int> Ports()
    {
        var ports = new SortedSet<int>(container.Node.Policy.DeclaredPorts);
        foreach (var (name, _) in _image["ExposedPorts"] as JsonObject ?? [])
        {
            var number = name.Replace("/tcp", "", StringComparison.Ordinal);
            if (int.TryParse(number, CultureInfo.InvariantCulture, out var port)) ports.Add(port);
        }

        return ports;
    }

    private JsonObject ByPort(Func<int, JsonNode?> describe) =>
        new(Ports().Select(port => KeyValuePair.Create($"{port}/tcp", describe(port))));

    private JsonArray? BindingsOf(int port)
    {
        JsonNode[] bindings =
        [
            .. Network.Ports.Where(mapping => mapping.Target == port).Select(static mapping =>
                new JsonObject { ["HostIp"] = "0.0.0.0", ["HostPort"] = $"{mapping.Published}" }),
        ];
        return bindings.Length == 0 ? null : new JsonArray(bindings);
    }

    private JsonObject HostConfig()
    {
        var own = Network.Networks.Select(static network => network.Network).FirstOrDefault("none");
        return new JsonObject { ["NetworkMode"] = networkOwner is null ? own : $"container:{networkOwner.Id}" };
    }

    private JsonObject Networks()
    {
        var address = container.IsUp ? $"{Endpoint.OfV4(container.Node.Host.Address, 0).ToIPEndPoint().Address}" : "";
        var networks = new JsonObject();
        foreach (var (name, _) in Network.Networks)
            networks[name] = new JsonObject { ["NetworkID"] = ListedContainer.IdOf(name), ["IPAddress"] = address };
        return networks;
    }
}
