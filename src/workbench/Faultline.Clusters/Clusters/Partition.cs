namespace Faultline.Workbench.Clusters;

/// <summary>Groups of nodes that do not hear each other, as written down in a cluster's folder until it is healed.</summary>
/// <param name="Groups">The groups; nodes that are in none are one more.</param>
internal sealed record Partition(IReadOnlyList<IReadOnlyList<NodeId>> Groups)
{
    private const string Name = "partition";

    /// <summary>The partition that is on; one without groups where none is.</summary>
    public static Partition Read(string folder)
    {
        var path = Path.Combine(folder, Name);
        return File.Exists(path)
            ? new Partition([.. File.ReadAllLines(path).Select(static line => (IReadOnlyList<NodeId>)[.. line.Split(',').Select(Parse)])])
            : new Partition([]);
    }

    /// <summary>Writes it down; one without groups is over.</summary>
    public void Write(string folder)
    {
        var path = Path.Combine(folder, Name);
        if (Groups.Count == 0) File.Delete(path);
        else File.WriteAllLines(path, Groups.Select(static group => string.Join(',', group)));
    }

    /// <summary>The nodes that do not hear a node.</summary>
    public IReadOnlyList<NodeId> CutFrom(NodeId node, IEnumerable<NodeId> all)
    {
        var own = GroupOf(node);
        return [.. all.Where(other => GroupOf(other) != own)];
    }

    private int GroupOf(NodeId node) => Groups.ToList().FindIndex(group => group.Contains(node));

    private static NodeId Parse(string name) => NodeId.TryParse(name, out var id)
        ? id
        : throw new BadInputException($"the cluster's file {Name} names \"{name}\", which is not a valid node name: remove that file");
}
