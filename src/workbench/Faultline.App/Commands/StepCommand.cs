using System.CommandLine;
using Faultline.App.Screens;
using Faultline.App.Stepping;
using Faultline.Workbench.Bundles;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;

namespace Faultline.App.Commands;

/// <summary><c>faultline step</c>: a debugger for a run, forwards and backwards.</summary>
internal static class StepCommand
{
    public const string Help = "Step forwards and backwards through a run, and inspect nodes.";

    public static Command Create()
    {
        var path = RunFileArgument.Create("The run.json of a run, its directory, or a bundle");
        var commands = CommandOption.Create<string?>(
            "--do", "COMMANDS", "Commands to run instead of prompting, separated by semicolons, such as \"violation; state n1; pending\"");
        var command = new Command("step", Help)
        {
            path, commands,
        };
        var bundle = new BundleOptions(command);
        command.SetAction((parsed, cancellation) =>
        {
            using var opened = bundle.Open(parsed, parsed.GetValue(path)!);
            return Task.FromResult(Step(opened, parsed.GetValue(commands), cancellation));
        });
        return command;
    }

    private static int Step(OpenedRun opened, string? commands, CancellationToken cancellation)
    {
        var (file, setup) = (opened.File, opened.Setup);
        var moments = new RunMoments(setup);
        var report = ProgressLine.DuringRun(options => Runner.Run(setup, options with { Moments = moments }), cancellation).Report;
        var violation = Workbench.Stepping.FirstViolation.Of(report);
        var session = new StepSession(new Stepper(setup, moments), violation);
        if (commands is not null)
        {
            foreach (var text in commands.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            {
                if (session.IsOver) break;
                Terminal.Line(session.Prompt + text);
                session.Do(text, cancellation);
            }

            return ExitCode.Held;
        }

        var verdict = report.Verdict.ToString().ToUpperInvariant();
        Terminal.Line($"{file.Command}: {verdict}, {Figures.Count(report.Events)} events; type help");
        if (violation is not null) Terminal.Line("type violation to go to the moment when the first guarantee failed");
        while (!session.IsOver)
        {
            Terminal.Write(session.Prompt);
            if (Console.In.ReadLine() is not { } text) break;
            if (Console.IsInputRedirected) Terminal.Line(text);
            session.Do(text, cancellation);
        }

        return ExitCode.Held;
    }
}
