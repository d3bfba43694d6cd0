using System.Text.Json;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Tests.Files;

public sealed class BuildIdentityTests
{
    [Fact]
    public void It_covers_every_project_on_which_runs_depend()
    {
        var lockFile = File.ReadAllText(Path.Combine(Checkout.Root, "src/workbench/Faultline.Runs/packages.lock.json"));
        var projects = JsonElement.Parse(lockFile).GetProperty("dependencies").EnumerateObject().First().Value
            .EnumerateObject().Where(static one => one.Value.GetProperty("type").GetString() == "Project")
            .Select(static one => one.Name);

        Assert.Equal(
            projects.Append("faultline.runs").Order(StringComparer.Ordinal),
            BuildIdentity.Deciding.Select(static one => one.GetName().Name!.ToLowerInvariant())
                .Order(StringComparer.Ordinal));
    }
}
