using System.Diagnostics;
using System.Text.RegularExpressions;
using Faultline.Cli.Tests.Clusters;

namespace Faultline.Cli.Tests;

/// <summary>The command, with its own working folder.</summary>
public sealed class Faultline : IDisposable
{
    public string Folder { get; } = Directory.CreateTempSubdirectory("faultline-").FullName;

    public string PathOf(params string[] parts) => Path.Combine([Folder, .. parts]);

    public string Write(string name, string text)
    {
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }

    /// <summary>
    /// Runs the command in this process, which is much faster than a new one, unless it starts or becomes other processes.
    /// </summary>
    public Outcome Run(params string[] arguments) =>
        StartsProcesses(arguments) ? RunAlone(arguments) : InProcess.Run(Folder, arguments);

    /// <summary>Runs a command in this process that is rejected before it starts another one.</summary>
    public Outcome RunRefused(params string[] arguments) => InProcess.Run(Folder, arguments);

    /// <summary>Runs a command that must succeed. It is retried as long as a cluster is too busy to answer.</summary>
    /// <returns>The output.</returns>
    public string Succeeds(params string[] arguments)
    {
        var outcome = Run(arguments);
        for (var tries = 1; tries < 10 && outcome.Errors.Contains("no answer in time", StringComparison.Ordinal); tries++) outcome = Run(arguments);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Errors);
        return outcome.Output;
    }

    /// <summary>Runs the command in a process of its own.</summary>
    public Outcome RunAlone(params string[] arguments) => Run(Start(arguments));

    /// <summary>Runs the command in a process of its own, with the lines of a terminal of 80 columns.</summary>
    public Outcome RunNarrow(params string[] arguments)
    {
        var start = Start(arguments);
        start.Environment["COLUMNS"] = "80";
        return Run(start);
    }

    /// <summary>Runs another program that includes the whole command for its own system.</summary>
    public Outcome RunProgram(string program, params string[] arguments)
    {
        var start = Start(arguments);
        start.ArgumentList[0] = Path.Combine(AppContext.BaseDirectory, program);
        return Run(start);
    }

    /// <summary>Runs a tool of this machine in the folder.</summary>
    public Outcome RunTool(string tool, params string[] arguments) => Run(new ProcessStartInfo(tool, arguments)
    {
        WorkingDirectory = Folder,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    });

    /// <summary>Runs the command as an unprivileged user.</summary>
    public Outcome RunWithoutPrivileges(params string[] arguments) => Environment.IsPrivilegedProcess
        ? RunBehind(["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"], arguments)
        : RunAlone(arguments);

    /// <summary>Runs the command behind another one, which changes what it may do.</summary>
    public Outcome RunBehind(string[] command, params string[] arguments) => Run(StartBehind(command, arguments));

    /// <summary>How the command is started behind another one.</summary>
    public ProcessStartInfo StartBehind(string[] command, params string[] arguments)
    {
        var start = Start(arguments);
        foreach (var word in command[1..].Append(start.FileName).Reverse()) start.ArgumentList.Insert(0, word);
        start.FileName = command[0];
        return start;
    }

    /// <summary>How the command is started.</summary>
    public ProcessStartInfo Start(params string[] arguments) =>
        new("dotnet", [Path.Combine(AppContext.BaseDirectory, "faultline.dll"), .. arguments])
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };

    private static bool StartsProcesses(string[] arguments) =>
        arguments is ["cluster", "up", ..] or ["cluster", "member", "add" or "replace" or "move", ..]
        || arguments[0].StartsWith("chat", StringComparison.Ordinal) || arguments.Contains("--real");

    private static Outcome Run(ProcessStartInfo start)
    {
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return new Outcome(process.ExitCode, output, errors.Result);
    }

    public void Dispose()
    {
        Leftovers.Stop(Folder);
        while (Directory.Exists(Folder))
        {
            try
            {
                Directory.Delete(Folder, recursive: true);
            }
            catch (DirectoryNotFoundException)
            {
                // If TMPDIR is in here, a shell that outlives the tool removes its scratch directory at the same time.
            }
        }
    }
}

/// <summary>The result of a command.</summary>
public sealed partial record Outcome(int ExitCode, string Output, string Errors)
{
    /// <summary>Gets the standard error without the lines that only say that the work takes long.</summary>
    public string Errors { get; init; } = WithoutProgress(Errors);

    /// <summary>Real time decides whether these are printed, so on a busy machine any command can print them.</summary>
    [GeneratedRegex(@"^(status:|note: only \S+ s of virtual time have passed) .*\n", RegexOptions.Multiline)]
    private static partial Regex Progress { get; }

    public static string WithoutProgress(string text) => Progress.Replace(text, "");

    /// <summary>Checks the response to invalid input: exit code 2, one sentence that names the input, and nothing else.</summary>
    public void IsBadInput(string expected)
    {
        Assert.Equal(2, ExitCode);
        Assert.Equal("", Output);
        Assert.Single(Errors.TrimEnd('\n').Split('\n'));
        Assert.DoesNotContain("   at ", Errors, StringComparison.Ordinal);
        Assert.Contains(expected, Errors, StringComparison.Ordinal);
    }
}
