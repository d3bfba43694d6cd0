using System.IO.Enumeration;

namespace Faultline.App.Commands;

/// <summary>Notices saved files. It polls, because notifications do not cross into WSL or a container.</summary>
/// <param name="folder">The directory with the sources.</param>
/// <param name="output">A directory that the work itself writes to.</param>
internal sealed class SourceWatch(string folder, string output)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);
    private static readonly string[] Generated = ["bin", "obj", "target", "__pycache__", "node_modules"];

    /// <summary>What a build or a redirected output writes must not start the work again.</summary>
    private static readonly string[] GeneratedExtensions =
        ["", ".class", ".jar", ".o", ".out", ".log", ".txt", ".json", ".jsonl"];

    private readonly string _output = Path.TrimEndingDirectorySeparator(Path.GetFullPath(output));

    /// <summary>Does some work now and after each change. A change cancels the work that is under way.</summary>
    public async Task RepeatAsync(Func<CancellationToken, Task> work, CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested)
        {
            using var outdated = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            var change = CancelAtChangeAsync(outdated);
            try
            {
                await work(outdated.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (outdated.IsCancellationRequested)
            {
                // Its result would be that of the old files.
            }

            await change.ConfigureAwait(false);
        }
    }

    private async Task CancelAtChangeAsync(CancellationTokenSource outdated)
    {
        var before = List();
        while (!outdated.IsCancellationRequested && before.SetEquals(List()))
            await Task.Delay(Interval, outdated.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await outdated.CancelAsync().ConfigureAwait(false);
    }

    private HashSet<(string Path, DateTimeOffset Written)> List() => !Directory.Exists(folder) ? [] :
    [
        .. new FileSystemEnumerable<(string, DateTimeOffset)>(
            folder, static (ref entry) => (entry.ToFullPath(), entry.LastWriteTimeUtc),
            new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 8 })
        {
            ShouldIncludePredicate = static (ref entry) =>
                !entry.IsDirectory && !GeneratedExtensions.Contains(Path.GetExtension(entry.FileName).ToString()),
            ShouldRecursePredicate = (ref entry) =>
                !Generated.Contains(entry.FileName.ToString()) && entry.ToFullPath() != _output,
        },
    ];
}
