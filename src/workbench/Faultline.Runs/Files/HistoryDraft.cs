namespace Faultline.Workbench.Files;

/// <summary>The lines of a run's history, which another thread writes while the run goes on.</summary>
/// <remarks>
/// The folder of a run is known only at its end, so they wait in a temporary file without a name. If there is no room
/// for that, the whole history is written at the end. Not thread-safe: make the calls one after another.
/// </remarks>
public sealed class HistoryDraft : IDisposable
{
    /// <summary>Fewer operations are not worth another thread.</summary>
    private const int FewOperations = 5_000;

    /// <summary>The operations whose completions have not been written.</summary>
    private readonly List<HistoryEntry> _open = [];

    private Task _writing = Task.CompletedTask;
    private FileStream? _file;

    /// <summary>The number of operations that were given to the other thread.</summary>
    private int _taken;

    /// <summary>The index of the first line that it has not written.</summary>
    private long _next;

    /// <summary>Takes the new operations, and does not wait until they are written.</summary>
    /// <param name="history">The history so far. It only grows, and later events have higher indexes.</param>
    public void Follow(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        if (history.Entries.Count - _taken < FewOperations) return;
        var (before, added) = (_writing, history.Entries.Skip(_taken).ToArray());
        _taken += added.Length;
        _writing = Task.Run(async () =>
        {
            await before.ConfigureAwait(false);
            Append(added);
        });
    }

    /// <summary>Removes the temporary file.</summary>
    public void Dispose()
    {
        _ = TryWait();
        _file?.Dispose();
    }

    /// <summary>Writes the complete history, as <see cref="HistoryJson"/> does.</summary>
    internal void WriteTo(History history, Stream output)
    {
        if (!TryWait() || _file is null)
        {
            HistoryJson.Write(history, output);
            return;
        }

        _file.Position = 0;
        _file.CopyTo(output, bufferSize: 1 << 20);
        HistoryJson.Write(new History([.. _open, .. history.Entries.Skip(_taken)]), output, _next, long.MaxValue);
    }

    private static FileStream CreateFile()
    {
        var path = Path.GetTempFileName();
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>The run may complete operations meanwhile, but only after the last of these invocations.</summary>
    private void Append(HistoryEntry[] added)
    {
        var until = added[^1].Invoked.Index + 1;
        _open.AddRange(added);
        HistoryJson.Write(new History(_open), _file ??= CreateFile(), _next, until);
        _open.RemoveAll(entry => entry.Completed.Index < until);
        _next = until;
    }

    /// <returns>Whether all that was taken has been written. Other errors show again when all is written.</returns>
    private bool TryWait()
    {
        _writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        return _writing.IsCompletedSuccessfully;
    }
}
