using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Shrinking;

/// <summary>Removes hosts from faults, or renames them, for any kind of fault: in its JSON, where it is data.</summary>
internal static class HostNames
{
    /// <summary>The same faults with other hosts.</summary>
    /// <param name="faults">The faults.</param>
    /// <param name="rename">The new name of a host; null if the host was removed.</param>
    /// <returns>The faults, without those that named only removed hosts.</returns>
    public static IReadOnlyList<Fault> Rename(IReadOnlyList<Fault> faults, Func<NodeId, NodeId?> rename) =>
        [.. faults.Select(fault => Rename(fault, rename)).OfType<Fault>()];

    private static Fault? Rename(Fault fault, Func<NodeId, NodeId?> rename)
    {
        var json = JsonSerializer.SerializeToNode(fault, FaultJson.Default.Fault)!.AsObject();
        return TryRename(json, rename) ? json.Deserialize(FaultJson.Default.Fault) : null;
    }

    /// <summary>Renames the hosts in an object and in those within it, such as the moment that a fault waits for.</summary>
    /// <returns>False if the value is meaningless without a removed host.</returns>
    private static bool TryRename(JsonObject json, Func<NodeId, NodeId?> rename)
    {
        foreach (var (name, value) in json.ToArray())
        {
            if (value is JsonArray list) json[name] = Rename(list, rename);
            else if (value is JsonObject within && !TryRename(within, rename)) return false;
            else if (TryHost(value, out var host) && rename(host) is { } other) json[name] = other.ToString();
            else if (TryHost(value, out _)) return false;
            if (value is JsonArray { Count: > 0 } && json[name]!.AsArray().Count == 0) return false;
        }

        return true;
    }

    private static JsonArray Rename(JsonArray list, Func<NodeId, NodeId?> rename)
    {
        var renamed = new JsonArray();
        foreach (var entry in list)
        {
            if (!TryHost(entry, out var host)) renamed.Add(entry?.DeepClone());
            else if (rename(host) is { } other) renamed.Add((JsonNode)other.ToString());
        }

        return renamed;
    }

    private static bool TryHost(JsonNode? value, out NodeId host)
    {
        host = default;
        return value?.GetValueKind() == JsonValueKind.String && NodeId.TryParse(value.GetValue<string>(), out host);
    }
}
