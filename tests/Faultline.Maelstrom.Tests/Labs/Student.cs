using Faultline.Maelstrom.Labs;
using Faultline.Programs;
using Faultline.Workbench;
using Faultline.Workbench.Labs;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>The directory that <c>init --lab</c> writes, with a starter or a solution in it.</summary>
internal sealed class Student : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-lab").FullName;
    private readonly string _main;

    public Student(string lab, string language)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, "this machine cannot simulate programs");
        Lab = Lab.Find(lab)!;
        var starter = LabStarter.Languages.Single(one => one.Name == language);
        foreach (var (name, text) in LabStarter.Files(Lab, starter))
            File.WriteAllText(Path.Combine(_folder, name), text);
        _main = Path.Combine(_folder, starter.Main);
    }

    public static string Solutions { get; } = Path.Combine(AppContext.BaseDirectory, "Labs", "solutions");

    public Lab Lab { get; }

    /// <summary>Starts with a solution. The name of its file gives the lab and the language.</summary>
    public static Student With(string solution)
    {
        var parts = solution.Split('.');
        var language = LabStarter.Languages.Single(one => parts.Contains(one.Main.Split('.')[1]));
        var student = new Student(parts[0], language.Name);
        File.Copy(Path.Combine(Solutions, solution), student._main, overwrite: true);
        return student;
    }

    public void Replace(string old, string replacement)
    {
        var code = File.ReadAllText(_main);
        Assert.Contains(old, code, StringComparison.Ordinal);
        File.WriteAllText(_main, code.Replace(old, replacement, StringComparison.Ordinal));
    }

    public async Task<LabRunner> BuildAsync()
    {
        var solution = Solution.Read(_folder);
        var build = new SolutionBuild(solution, TestContext.Current.CancellationToken);
        try
        {
            Assert.Null(await build.CompileAsync());
        }
        catch (BadInputException missing)
        {
            Assert.Skip(missing.Message);
        }

        return new LabRunner(await build.PrepareNodeAsync(), solution.Disk);
    }

    /// <summary>Returns the number of the first stage that fails, and why; 0 if all pass.</summary>
    public async Task<(int Stage, LabFailure? Failure)> GradeAsync(Range stages, ulong seed = 1)
    {
        var grader = new LabGrader(await BuildAsync(), seed, TestContext.Current.CancellationToken);
        return Lab.Stages.Take(stages).Select(stage => (Lab.NumberOf(stage), Failure: grader.Grade(stage)))
            .FirstOrDefault(static result => result.Failure is not null);
    }

    /// <summary>Shrinks a failure to its end, and looks for its cause.</summary>
    public async Task<Diagnosis> DiagnoseAsync(BrokenRule broken)
    {
        var (runner, cancellation) = (await BuildAsync(), TestContext.Current.CancellationToken);
        return Diagnosis.Create(Lab, new LabShrinker(runner, broken, cancellation).Shrink(), runner, cancellation);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
