using System.Globalization;
using System.Text;
using Faultline.Programs;
using Faultline.Workbench.Masking;

namespace Faultline.App.Commands;

/// <summary>Writes what each host prints at once, so that a run that stands still or is stopped has its logs.</summary>
/// <remarks>
/// They are in a folder of their own, because an earlier result must stay whole until there is a new one.
/// </remarks>
internal sealed class UnfinishedLogs : IDisposable
{
    /// <summary>At this size a log becomes the older one of its host, and a new one begins.</summary>
    private const int MaxBytes = 4 << 20;

    private readonly OutputLines _lines = new();
    private readonly Dictionary<string, FileStream> _files = [];

    /// <summary>The folders that did not exist before, the innermost first.</summary>
    private readonly List<string> _created = [];

    /// <summary>Creates the folder. It must be there before the programs, which then do not see it.</summary>
    /// <param name="run">The folder of the run.</param>
    public UnfinishedLogs(string run) => Try(() =>
    {
        Folder = Path.Combine(run, OwnFiles.UnfinishedLogs);
        for (var above = Path.GetFullPath(run); !Path.Exists(above); above = Path.GetDirectoryName(above)!)
            _created.Add(above);
        if (Directory.Exists(Folder)) Directory.Delete(Folder, recursive: true);
        Directory.CreateDirectory(Folder);
    });

    public string Folder { get; private set; } = "";

    /// <summary>Gets or sets whether the folder stays, if a host has printed something.</summary>
    public bool IsKept { get; set; } = true;

    /// <summary>Gets whether a host has printed something.</summary>
    public bool HasLines => _files.Count > 0;

    public void Add(ProgramOutput output) => Try(() =>
    {
        var time = output.Time.TotalSeconds.ToString("0.000000", CultureInfo.InvariantCulture);
        var text = string.Concat(_lines.Add(output).Select(line => $"{time} {line}\n"));
        if (text.Length > 0) FileOf(output.Host.ToString()).Write(Encoding.UTF8.GetBytes(Mask.Log(text)));
    });

    public void Dispose() => Try(() =>
    {
        foreach (var file in _files.Values) file.Dispose();
        if (IsKept && HasLines) return;
        Directory.Delete(Folder, recursive: true);
        foreach (var folder in _created) Directory.Delete(folder);
    });

    /// <summary>A run does not depend on these logs. If its folder cannot be written, its result says so.</summary>
    private static void Try(Action act)
    {
        try
        {
            act();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The logs are also kept in memory.
        }
    }

    private FileStream FileOf(string host)
    {
        if (_files.TryGetValue(host, out var file) && file.Position < MaxBytes) return file;
        var path = Path.Combine(Folder, host + ".log");
        if (file is not null)
        {
            File.Move(path, Path.Combine(Folder, host + ".older.log"), overwrite: true);
            file.Dispose();
            _files.Remove(host);
        }

        return _files[host] = new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);
    }
}
