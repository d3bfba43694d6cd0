using System.Xml.Linq;

namespace Faultline.Workbench.Tests.Repository;

/// <summary>Dependencies point down only; a system sees only the model, so nothing in it can depend on being simulated.</summary>
public sealed class LayerTests
{
    /// <summary>The rooms under <c>src</c>, and the rooms whose projects each may use beside its own.</summary>
    private static readonly Dictionary<string, string[]> Rooms = new()
    {
        ["data"] = [],
        ["core"] = [],
        ["systems"] = ["core", "data"],
        ["testing"] = ["core"],
        ["workbench"] = ["core", "systems"],
        ["Faultline.Cli"] = ["workbench"],
    };

    public static TheoryData<string> Projects => [.. Checkout.Files("src", ".csproj").Select(static path => Path.GetFileNameWithoutExtension(path))];

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_uses_its_own_room_and_those_below(string project)
    {
        var room = RoomOf(project);

        Assert.All(References(project), reference =>
            Assert.True(RoomOf(reference) == room || Rooms[room].Contains(RoomOf(reference)), $"{project} must not refer to {reference}"));
    }

    [Theory]
    [InlineData("Faultline.Simulation")]
    [InlineData("Faultline.Checking")]
    [InlineData("Faultline.Measurement")]
    [InlineData("Faultline.Runtime")]
    public void What_runs_and_what_judges_see_the_model_and_nothing_else(string project) =>
        Assert.Equal(["Faultline.Model"], References(project));

    /// <summary>The libraries for ids, clocks and mergeable data do not depend on simulations.</summary>
    [Fact]
    public void A_system_sees_the_model_and_libraries_that_see_nothing()
    {
        Assert.Equal(["Faultline.Crdt", "Faultline.Ids", "Faultline.Model"], References("Faultline.Systems"));
        Assert.Equal(["Faultline.Clocks"], References("Faultline.Ids"));
        Assert.Empty(References("Faultline.Clocks"));
        Assert.Empty(References("Faultline.Crdt"));
    }

    [Fact]
    public void Only_clusters_know_real_nodes()
    {
        Assert.DoesNotContain("Faultline.Runtime", References("Faultline.Runs"));
        Assert.Equal(["Faultline.Runs"], References("Faultline.Studies"));
        Assert.Equal(["Faultline.Runtime", "Faultline.Runs"], References("Faultline.Clusters"));
    }

    [Theory]
    [MemberData(nameof(Projects))]
    public void A_project_says_what_it_may_use(string project)
    {
        var paragraphs = File.ReadAllText(Path.Combine(Path.GetDirectoryName(PathOf(project))!, "README.md")).ReplaceLineEndings("\n").Split("\n\n");
        var sentence = Assert.Single(
            paragraphs, static text => text.StartsWith("Project references: ", StringComparison.Ordinal));

        Assert.Equal(
            References(project).Order(StringComparer.Ordinal),
            sentence.Split('`').Where(static (_, place) => place % 2 == 1).Select(static name => "Faultline." + name));
    }

    [Fact]
    public void The_model_sees_nothing() => Assert.Empty(References("Faultline.Model"));

    /// <summary>What projects share is public. These few pairs would have to publish every wire format, column or socket of the kernel for one user.</summary>
    [Fact]
    public void Only_these_projects_open_their_inside_to_another()
    {
        var friends = Checkout.Files("src", ".csproj").Concat(Checkout.Files("apps", ".csproj")).SelectMany(path =>
            XDocument.Load(path).Descendants("InternalsVisibleTo").Select(friend => friend.Attribute("Include")!.Value)
                .Where(static friend => !friend.EndsWith(".Tests", StringComparison.Ordinal) && !friend.EndsWith(".Benchmarks", StringComparison.Ordinal)
                    && friend is not ("Faultline.Sweeps" or "Faultline.Fuzzer" or "Faultline.Manual"))
                .Select(friend => $"{Path.GetFileNameWithoutExtension(path)} to {friend}"));

        Assert.Equal(
            [
                "Faultline.ClusterSpecs to Faultline.Runs",
                "Faultline.Internet to Faultline.Serving", "Faultline.Internet to Faultline.Web",
                "Faultline.Maelstrom to Faultline.App", "Faultline.Maelstrom to Faultline.Runs",
                "Faultline.Maelstrom to Faultline.Web",
                "Faultline.Programs to Faultline.ClusterSpecs",
                "Faultline.Programs to Faultline.Runs", "Faultline.Programs to Faultline.Testing",
                "Faultline.Runs to Faultline.App", "Faultline.Runs to Faultline.Reports",
                "Faultline.Runs to Faultline.Web",
                "Faultline.Simulation to Faultline.Programs", "Faultline.Simulation to Faultline.Runs",
                "Faultline.Simulation to Faultline.Testing",
                "Faultline.Web to Faultline.App",
            ],
            friends.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_assemblies_were_built_as_the_projects_say()
    {
        foreach (var assembly in new[] { typeof(Systems.SystemCatalog).Assembly, typeof(Simulation.Worlds.World).Assembly })
        {
            var references = assembly.GetReferencedAssemblies().Select(static name => name.Name!)
                .Where(static name => name.StartsWith("Faultline.", StringComparison.Ordinal));

            Assert.Equal(["Faultline.Model"], references.Except(["Faultline.Clocks", "Faultline.Crdt", "Faultline.Ids"]));
        }
    }

    [Fact]
    public void Every_project_is_in_the_solution()
    {
        var solution = XDocument.Load(Path.Combine(Checkout.Root, "Faultline.slnx"));
        var listed = solution.Descendants("Project").Select(static project => project.Attribute("Path")!.Value).Order(StringComparer.Ordinal);

        var there = Checkout.Files("src", ".csproj").Concat(Checkout.Files("tests", ".csproj")).Select(FromRoot);

        Assert.Empty(there.Except(listed));
    }

    /// <summary>The map in the docs has a line for each project, in its room, with a link to its folder.</summary>
    [Fact]
    public void The_map_shows_every_project()
    {
        var map = Checkout.Page("how-it-works/architecture.md");

        Assert.All(Checkout.Files("src", ".csproj").Select(FromRoot), project =>
            Assert.Contains(
                $"](../../{Path.GetDirectoryName(project)!.Replace('\\', '/')})", map, StringComparison.Ordinal));
        Assert.All(Rooms, room => Assert.All(room.Value, below =>
            Assert.Contains($"    {Node(room.Key)} --> {Node(below)}\n", map.ReplaceLineEndings("\n"), StringComparison.Ordinal)));
        Assert.Equal(Rooms.Sum(static room => room.Value.Length), map.Split("-->").Length - 1);
    }

    private static string Node(string room) => room == "Faultline.Cli" ? "cli" : room;

    private static string FromRoot(string path) => Path.GetRelativePath(Checkout.Root, path).Replace('\\', '/');

    private static string PathOf(string project) =>
        Assert.Single(Checkout.Files("src", ".csproj"), path => Path.GetFileNameWithoutExtension(path) == project);

    private static string RoomOf(string project) => FromRoot(PathOf(project)).Split('/')[1];

    private static IEnumerable<string> References(string project) =>
        XDocument.Load(PathOf(project)).Descendants("ProjectReference")
            .Select(static reference => Path.GetFileNameWithoutExtension(reference.Attribute("Include")!.Value.Replace('\\', '/')));
}
