using System.CommandLine;
using System.Text.Json.Nodes;
using Faultline.App.Screens;
using Faultline.Programs;
using Faultline.Workbench;
using Faultline.Workbench.Exercises;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Shrinking;

namespace Faultline.App.Commands;

/// <summary><c>faultline grade</c>: grades a lab or an exercise, and shows a small run that fails.</summary>
internal static class GradeCommand
{
    public const string Help = "Grade your solution to a lab of the course, or to an exercise.";

    private static readonly TimeSpan TimeToShrink = TimeSpan.FromSeconds(30);

    public static Command Create()
    {
        var file = CommandArgument.ZeroOrOne(
            "exercise", "The directory of a lab (default: the current one), or an exercise (*.yaml)");
        var program = CommandOption.Create<string>("--bin", "FILE", "For an exercise: the program that is a node");
        var realTime = CommandOption.Switch(
            "--real-time", "Run the solution in real time and not enclosed, as on systems other than Linux");
        var folder = CommandOption.Create<string?>(
            "--out", "DIR", "Directory for the run that failed (default: faultline-out/grade)");
        var guess = CommandOption.Create<string?>("--guess", "FAULT", "For a puzzle: name the kind of fault behind it, and see the cause");
        var json = JsonOutput.Option();
        var arguments = NodeProgram.Arguments();
        var command = new Command("grade", Help)
        {
            file, program, realTime, folder, guess, json, arguments,
        };
        var lab = new LabOptions();
        foreach (var option in lab.All) command.Add(option);
        command.SetAction((parsed, cancellation) =>
        {
            var path = parsed.GetValue(file);
            if (parsed.GetValue(program) is null)
            {
                if (parsed.GetValue(arguments) is [var surplus, ..])
                    throw new BadInputException($"\"{surplus}\" is not expected here: name one lab's directory");
                var solution = LabOptions.FolderOf(path);
                Refuse(parsed, [realTime, guess], "exercises");
                RequireSandbox("Labs need Linux, WSL 2 or a Linux virtual machine", MachineCheck.Result.Obstacle);
                return lab.GradeAsync(parsed, solution, parsed.GetValue(folder), parsed.GetValue(json), cancellation);
            }

            if (path is null || Directory.Exists(path))
                throw new BadInputException("--bin is for exercises: name one (*.yaml), or leave it out for a lab");
            Refuse(parsed, lab.All, "labs");
            var words = NodeProgram.Read(parsed, program, arguments);
            var isInRealTime = parsed.GetValue(realTime);
            if (!isInRealTime)
            {
                RequireSandbox(
                    $"To run one that you trust in real time, add {realTime.Name}",
                    MachineCheck.Result.Obstacle ?? MachineCheck.Result.RemedyForNamespaces);
            }

            var exercise = Exercise.Read(path);
            return RunAsync(
                exercise, words, isInRealTime, parsed.GetValue(folder), Puzzle.Of(exercise, parsed.GetValue(guess)), parsed.GetValue(json),
                cancellation);
        });
        return command;
    }

    private static void Refuse(ParseResult parsed, IEnumerable<Option> options, string purpose)
    {
        if (options.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } given)
            throw new BadInputException($"{given.Name} is only for {purpose}: leave it out");
    }

    private static void RequireSandbox(string remedy, string? obstacle)
    {
        if (obstacle is not null)
            throw new BadInputException($"this machine cannot enclose solutions: {obstacle}. {remedy}");
    }

    private static async Task<int> RunAsync(
        Exercise exercise, string program, bool isInRealTime, string? folder, Puzzle? puzzle, bool isJson, CancellationToken cancellation)
    {
        if (!isJson) Terminal.Line($"{exercise.Task}\n");
        var (done, count) = (0, exercise.Parts.Sum(static part => part.Seeds.Count));
        var results = ProgressLine.During(
            line => Grading.Run(exercise, program, isInRealTime, (_, _) => line.Show(++done, count), cancellation));

        var failed = results.FirstOrDefault(static result => result.Failed is not null)?.Failed;
        string? report = null, solution = null;
        if (failed is not null && puzzle is { Guess: null })
        {
            solution = Puzzle.Question;
        }
        else if (failed is not null)
        {
            var place = ResultFolder.Of(folder, "grade");
            var run = await ShrinkAsync(failed, place, cancellation).ConfigureAwait(false);
            (report, solution) = (Path.Combine(place.Path, RunFiles.ReportName), puzzle?.Solve(run.Setup.Plan));
        }

        if (isJson) Terminal.Data(Json(results, report, solution));
        else Show(results, report, solution);
        return results.All(static result => result.Reason is null) ? ExitCode.Held : ExitCode.Broken;
    }

    private static void Show(IReadOnlyList<PartResult> results, string? report, string? solution)
    {
        var table = new PlainTable("part", "points", "result");
        foreach (var result in results)
            table.Add(result.Part.Name, $"{result.Points} of {result.Part.Points}", Words(result));

        table.Write();
        var points = results.Sum(static result => result.Points);
        Terminal.Line($"{points} of {results.Sum(static result => result.Part.Points)} points");
        if (solution is not null) Terminal.Line($"\n{solution}");
        if (report is not null) Terminal.Line($"A small run that fails: {report}");
    }

    private static string Words(PartResult result)
    {
        if (result.Reason is null) return "passed";
        var seed = result.Failed is { } failed ? $"seed {failed.Seed}: " : "";
        return $"{seed}{result.Reason}{(result.Part.Hint is { } hint ? $". Hint: {hint}" : "")}";
    }

    private static string Json(IReadOnlyList<PartResult> results, string? report, string? solution) => new JsonObject
    {
        ["points"] = results.Sum(static result => result.Points),
        ["possible"] = results.Sum(static result => result.Part.Points),
        ["parts"] = new JsonArray([.. results.Select(static result => new JsonObject
        {
            ["name"] = result.Part.Name,
            ["points"] = result.Points,
            ["possible"] = result.Part.Points,
            ["seed"] = result.Failed?.Seed,
            ["reason"] = result.Reason,
        })]),
        ["report"] = report,
        ["puzzle"] = solution,
    }.ToJsonString();

    /// <summary>Repeats a run that failed, and leaves out what it does not need. In real time, only the first is possible.</summary>
    /// <returns>The run whose report is in the folder.</returns>
    private static async Task<CompletedRun> ShrinkAsync(RunSettings settings, RunFolder folder, CancellationToken cancellation)
    {
        var run = ProgressLine.DuringRun(shown => Runner.Run(RunSetup.Create(settings), shown), cancellation);
        if (run.Report.IsReal)
        {
            await RunFiles.WriteAsync(run, folder, cancellation).ConfigureAwait(false);
            return run;
        }

        var options = new ShrinkOptions { TimeLimit = TimeToShrink, Cancellation = cancellation };
        return (await ShrinkCommand.ShrinkAsync(run, folder, options).ConfigureAwait(false)).Run;
    }
}
