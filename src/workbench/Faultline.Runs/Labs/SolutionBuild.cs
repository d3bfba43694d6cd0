using System.ComponentModel;
using System.Diagnostics;
using Faultline.Programs;

namespace Faultline.Workbench.Labs;

/// <summary>Prepares a solution for its runs. This happens on the real machine.</summary>
internal sealed class SolutionBuild(Solution solution, CancellationToken cancellation)
{
    private const int MaxLines = 20, MaxCharacters = 8_000;

    private readonly TimeSpan _timeLimit = Patience.For(TimeSpan.FromMinutes(5));

    /// <summary>Compiles the solution, and returns the compiler's errors; null if there are none.</summary>
    /// <exception cref="BadInputException">The compiler is not installed.</exception>
    public async Task<string?> CompileAsync()
    {
        if (solution.Build.Count == 0) return null;
        var (hasSucceeded, output) = await RunAsync(solution.Build).ConfigureAwait(false);
        if (hasSucceeded) return null;
        var lines = output.Split('\n').Where(static line => !string.IsNullOrWhiteSpace(line)).Distinct();
        return string.Join('\n', lines.Take(MaxLines).Prepend($"`{CommandWords.Join(solution.Build)}` failed:"));
    }

    /// <summary>Creates the <see cref="Solution.Disk"/>, and returns the command that starts a node there.</summary>
    /// <exception cref="BadInputException">The directory cannot be created, or is not empty.</exception>
    public async Task<string> PrepareNodeAsync()
    {
        CreateDisk();
        var program = await FindProgramAsync(solution.Run[0]).ConfigureAwait(false);
        return CommandWords.Join([program, .. solution.Run.Skip(1).Select(FromDisk)]);
    }

    private void CreateDisk()
    {
        try
        {
            if (Directory.CreateDirectory(solution.Disk).EnumerateFileSystemInfos().Any())
                throw new BadInputException($"nodes must start with an empty disk: move all out of {solution.Disk}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"{solution.Disk} cannot be created ({error.Message.TrimEnd('.')}): grade a writable copy", error);
        }
    }

    /// <summary>With pyenv, <c>python3</c> is a shell script that costs more than the rest of a node's life.</summary>
    private async Task<string> FindProgramAsync(string name)
    {
        if (name != "python3") return name.Contains('/', StringComparison.Ordinal) ? FromDisk(name) : name;
        var (_, output) = await RunAsync([name, "-c", "import sys; print(sys.executable)"]).ConfigureAwait(false);
        return File.Exists(output.Trim()) ? output.Trim() : name;
    }

    private string FromDisk(string word) =>
        word.Length > 0 && !Path.IsPathRooted(word) && Path.Exists(Path.Combine(solution.Folder, word))
            ? $"../{word}"
            : word;

    private async Task<(bool HasSucceeded, string Output)> RunAsync(IReadOnlyList<string> command)
    {
        using var process = Start(command);
        process.StandardInput.Close();
        var output = Task.WhenAll(ReadStartAsync(process.StandardOutput), ReadStartAsync(process.StandardError));
        try
        {
            var end = Task.WhenAll(output, process.WaitForExitAsync(cancellation));
            await end.WaitAsync(_timeLimit, cancellation).ConfigureAwait(false);
            return (process.ExitCode == 0, string.Join('\n', await output.ConfigureAwait(false)));
        }
        catch (TimeoutException)
        {
            return (false, $"it did not finish within {Figures.Duration(_timeLimit)}");
        }
        finally
        {
            if (!process.HasExited) process.Kill(entireProcessTree: true);
        }
    }

    private Process Start(IReadOnlyList<string> command)
    {
        var isPath = command[0].Contains('/', StringComparison.Ordinal);
        var program = isPath ? Path.Combine(solution.Folder, command[0]) : command[0];
        try
        {
            return Process.Start(new ProcessStartInfo(program, command.Skip(1))
            {
                WorkingDirectory = solution.Folder,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment = { ["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1", ["DOTNET_NOLOGO"] = "1" },
            })!;
        }
        catch (Win32Exception error)
        {
            throw new BadInputException(
                $"{command[0]} cannot be started: install it, or change the command in {Solution.FileName}", error);
        }
    }

    private async Task<string> ReadStartAsync(StreamReader output)
    {
        var start = new char[MaxCharacters];
        var length = await output.ReadBlockAsync(start, cancellation).ConfigureAwait(false);
        await output.BaseStream.CopyToAsync(Stream.Null, cancellation).ConfigureAwait(false);
        return new string(start, 0, length);
    }
}
