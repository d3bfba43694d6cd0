using System.CommandLine;
using System.Diagnostics;
using Faultline.App.Screens;
using Faultline.Workbench.Campaigns;

namespace Faultline.App.Commands;

/// <summary><c>--nightly</c>: runs a command now and every night, each time with the build that is on the disk then.</summary>
internal static class Nightly
{
    private static readonly TimeSpan Start = TimeSpan.FromHours(1);

    /// <param name="parsed">The command.</param>
    /// <param name="seeds">The seeds of the first night; each later one takes as many new ones. Null for a search.</param>
    /// <param name="cancellation">Stops it.</param>
    public static async Task<int> RunAsync(ParseResult parsed, CampaignSeeds? seeds, CancellationToken cancellation)
    {
        string[] command = [.. Self.Command, .. FarmOptions.WordsWithout(parsed, "--nightly", "--seeds")];
        StoppableCommand.SavesResults = true;
        for (var isFirst = true; ; isFirst = false)
        {
            using var process = Process.Start(command[0], [.. command[1..], .. seeds is null ? [] : (string[])["--seeds", $"{seeds}"]]);
            try
            {
                await process.WaitForExitAsync(cancellation).ConfigureAwait(false);
            }
            finally
            {
                // Ctrl+C reaches it too, but SIGTERM may not. It needs a moment to write its results.
                if (!process.HasExited && !OperatingSystem.IsWindows()) StoppableCommand.Terminate(process);
                await process.WaitForExitAsync(CancellationToken.None).ConfigureAwait(false);
            }

            if (process.ExitCode == ExitCode.BadInput && isFirst) return ExitCode.BadInput;

            // Seeds that have not run, because the coordinator was down for example, are tried again.
            if (seeds is not null && process.ExitCode != ExitCode.BadInput) seeds = new(seeds.Last + 1, seeds.Last + (ulong)seeds.Count);
            var next = (DateTime.Now - Start).Date.AddDays(1) + Start;
            var what = seeds is null ? "the search continues" : $"seeds {seeds} run";
            Words.Note($"{what} on {next:yyyy-MM-dd} at {next:HH:mm}");
            await Task.Delay(next - DateTime.Now, cancellation).ConfigureAwait(false);
        }
    }
}
