using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Programs;
using Faultline.Workbench.Confirming;
using Faultline.Workbench.Workloads.Sources.Browsing;

namespace Faultline.App.Commands;

/// <summary><c>faultline doctor</c>: whether this machine can run unmodified programs.</summary>
internal static class DoctorCommand
{
    public const string Help = "Check that this machine can simulate Linux programs.";

    public static Command Create()
    {
        var command = new Command("doctor", Help);
        command.SetAction(static _ => Examine());
        return command;
    }

    private static int Examine()
    {
        var found = MachineCheck.Result;
        if ((found.Obstacle ?? TryRun()) is { } obstacle)
        {
            Terminal.Line("no: " + obstacle);
            return ExitCode.Broken;
        }

        if (found.IsFolderReadOnly)
        {
            Terminal.Line(
                "no: programs cannot write in this directory, because its file system allows no overlay: "
                + "use another one");
            return ExitCode.Broken;
        }

        Terminal.Line(
            Words.Text("yes: this machine can run any Linux program in the simulator, as in `faultline run -- date`"));
        if (found.RemedyForNamespaces is { } remedy)
        {
            Terminal.Line(
                "note: this machine allows no namespaces, so programs are slower and `grade` cannot enclose solutions");
            Terminal.Line("      to allow them, " + remedy);
        }

        if (found.ShowsCycleCounter)
        {
            Terminal.Line(
                "note: this virtual machine lets generated code read the CPU's cycle counter, "
                + "so runs of Java and Node may differ");
        }

        Terminal.Line(Words.Text(
            Confirmer.Obstacle(withPowerLoss: false) is { } reason ? $"note: `faultline confirm` cannot run: {reason}"
            : Confirmer.Obstacle(withPowerLoss: true) is { } lack ? $"note: `faultline confirm` can run, but {lack}"
            : "yes: `faultline confirm` can reproduce a failure on the real kernel, also with a power loss"));
        Terminal.Line(Words.Text(BrowserFile.Find() switch
        {
            { Path: { } path } => $"yes: `faultline test` can walk through a front end with {path}",
            { Lack: { } missing } => $"note: `faultline test` cannot walk through a front end: {missing}",
            _ => $"note: `faultline test` starts no browser, because {BrowserFile.Variable} is {BrowserFile.None}",
        }));
        return ExitCode.Held;
    }

    /// <summary>Runs a shell that starts a process and waits, which needs more than an empty sandbox.</summary>
    /// <returns>Why that fails; null if it does not.</returns>
    private static string? TryRun()
    {
        var shell = new ProgramOptions("/bin/sh") { Arguments = ["-c", "/bin/sh -c : & wait $!"], Folder = "/" };
        try
        {
            return ProgramRunner.Run(new ProgramCluster { Clients = [shell] }).ExitCode == 0
                ? null
                : "a shell fails in the simulator: see why with `faultline run -- sh -c date`";
        }
        catch (ProgramException error)
        {
            return error.Message;
        }
    }
}
