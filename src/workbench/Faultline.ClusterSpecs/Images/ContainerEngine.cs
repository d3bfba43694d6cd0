using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.Versioning;

namespace Faultline.Workbench.Images;

/// <summary>An image that the user's Docker or Podman has.</summary>
/// <param name="Program">The engine's command.</param>
/// <param name="Id">What it calls the image, which changes with the content.</param>
[SupportedOSPlatform("linux")]
internal sealed record ContainerEngine(string Program, string Id)
{
    private static readonly string[] Programs = ["docker", "podman"];

    /// <summary>An engine whose daemon hangs must not stop a run that can do without it.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Finds the first engine that has an image; null if none has, or none is installed.</summary>
    public static ContainerEngine? With(string name) => Programs.Select(program =>
        Run(program, ["image", "inspect", "--format", "{{.Id}}", name], ReadId) is ({ Length: > 0 } id, null)
            ? new ContainerEngine(program, id)
            : null).FirstOrDefault(static engine => engine is not null);

    /// <summary>Gets the archive of the image.</summary>
    /// <exception cref="IOException">The engine has failed.</exception>
    public Stream Save(ImageCache cache)
    {
        var (archive, error) = Run(
            Program, ["save", Id], process => cache.Spool(block => process.StandardOutput.BaseStream.Read(block)));
        if (error is null) return archive!;
        archive?.Dispose();
        throw new IOException($"`{Program} save` has failed ({error})");
    }

    /// <summary>Reads the output of a command that answers with one line.</summary>
    public static string? ReadId(Process process) =>
        process.StandardOutput.ReadToEndAsync() is var text && text.Wait(Patience) ? text.Result.Trim() : null;

    /// <summary>Runs a command of the user's machine.</summary>
    /// <returns>What was read, and the last line of its errors if it has failed.</returns>
    public static (T? Result, string? Error) Run<T>(
        string program, string[] words, Func<Process, T?> read, string input = "")
        where T : class
    {
        try
        {
            using var process = Process.Start(new ProcessStartInfo(program, words)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            try
            {
                var errors = process.StandardError.ReadToEndAsync();
                using (var writer = process.StandardInput) writer.Write(input);
                if (read(process) is not { } result) return (null, "it does not answer");
                process.WaitForExit();
                return (result, process.ExitCode == 0 ? null : errors.Result.Trim().Split('\n')[^1]);
            }
            finally
            {
                process.Kill();
            }
        }
        catch (Win32Exception error)
        {
            return (null, error.Message);
        }
    }
}
