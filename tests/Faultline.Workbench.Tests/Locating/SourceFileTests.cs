using Faultline.Programs;
using Faultline.Programs.Stacks;
using Faultline.Workbench.Experiments.Locating;

namespace Faultline.Workbench.Tests.Locating;

/// <summary>A frame leads to a file of the project only if that is certain. No other file is quoted.</summary>
public sealed class SourceFileTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("faultline-").FullName;

    public SourceFileTests()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "programs run only on Linux");
        (string, string)[] files =
        [
            ("project/api/app.py", "copied"), ("project/old/app.py", "old"), ("image/srv/app.py", "copied"),
            ("project/edited.py", "new"), ("image/srv/edited.py", "shipped"), ("project/mounted/job.py", "mounted"),
            ("project/api/store/db.go", "store"), ("project/api/cache/db.go", "cache"),
            ("project/api/src/shop/Pool.java", "own"), ("outside/key.py", "secret"),
        ];
        foreach (var (name, text) in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName($"{_root}/{name}")!);
            File.WriteAllText($"{_root}/{name}", text);
        }

        File.CreateSymbolicLink($"{_root}/project/key.py", $"{_root}/outside/key.py");
    }

    [Theory]
    [InlineData("/srv/app.py", false, "api/app.py copied")]
    [InlineData("/jobs/job.py", false, "mounted/job.py mounted")]
    [InlineData("/srv/edited.py", true, "/srv/edited.py shipped")]
    [InlineData("/secrets/key.py", true, "/secrets/key.py")]
    [InlineData("/../outside/key.py", true, "/../outside/key.py")]
    [InlineData("/go/src/store/db.go", true, "api/store/db.go store")]
    [InlineData("/go/src/store/db.go", false, "/go/src/store/db.go")]
    [InlineData("/go/src/db.go", true, "/go/src/db.go")]
    [InlineData("shop/Pool.java", true, "api/src/shop/Pool.java own")]
    [InlineData("com/zaxxer/Pool.java", true, "")]
    public void A_file_of_an_image_is_mapped(string file, bool isBuiltHere, string expected)
    {
        var program = new ProgramOptions("app")
        {
            Image = new ContainerImage("app", "sha256:0", $"{_root}/image"),
            Mounts =
            [
                new(MountKind.Bind, $"{_root}/project/mounted", "/jobs"),
                new(MountKind.Bind, $"{_root}/outside", "/secrets"),
            ],
        };

        Assert.Equal(expected, Map(program, file, isBuiltHere));
    }

    [Theory]
    [InlineData("/simulation/4/3/2/1/project/edited.py", "edited.py new")]
    [InlineData("/simulation/4/3/2/1/project/key.py", "/simulation/4/3/2/1/project/key.py")]
    public void A_link_does_not_lead_out_of_the_project(string file, string expected) =>
        Assert.Equal(expected, Map(new ProgramOptions("app") { Folder = $"{_root}/project" }, file, isBuiltHere: true));

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private string Map(ProgramOptions program, string file, bool isBuiltHere)
    {
        var sources = new SourceFiles(new SourceIndex([$"{_root}/project"]), $"{_root}/project", program, isBuiltHere);
        var kind = Path.GetExtension(file);
        var frame = new CodeFrame(file, 1, "f") { IsScript = kind == ".py", MayBeLibrary = kind == ".java" };
        return string.Concat(sources.LinesOf([frame]).Select(static line => $"{line.File} {line.Text}".Trim()));
    }
}
