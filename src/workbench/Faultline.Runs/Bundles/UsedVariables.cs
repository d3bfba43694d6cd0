using Faultline.Programs;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Bundles;

/// <summary>The variables that a compose project uses, also through the values of others.</summary>
internal sealed class UsedVariables
{
    private readonly ProjectInputs _inputs;
    private readonly IReadOnlyCollection<string> _opened;
    private readonly SortedSet<string> _names;

    /// <param name="inputs">What the project has taken.</param>
    /// <param name="opened">The files that its programs have read.</param>
    public UsedVariables(ProjectInputs inputs, IReadOnlyCollection<string> opened)
    {
        (_inputs, _opened, _names) = (inputs, opened, new(inputs.Variables, StringComparer.Ordinal));
        for (var count = -1; count < _names.Count;)
        {
            count = _names.Count;
            _names.UnionWith([.. inputs.VariableFiles.SelectMany(EntriesOf).SelectMany(NamesIn)]);
        }
    }

    /// <summary>Gets those that the shell has set.</summary>
    public IEnumerable<string> OfShell => _names.Where(ProgramOptions.ShellVariables.ContainsKey);

    /// <summary>Gets a file with variables without its comments and its unused entries; null for other files.</summary>
    public string? TextOf(string path, WithheldSecrets secrets)
    {
        var readings = _inputs.VariableFiles.Where(file => file.Path == path).ToList();
        if (readings is []) return null;
        var all = readings.OrderBy(static file => !file.IsOfService).First();
        return string.Concat(EntriesOf(all).Select(entry => secrets.Entry(entry, all.IsRaw) + "\n"));
    }

    /// <summary>A name alone takes its value from the shell.</summary>
    private static IEnumerable<string> NamesIn(EnvEntry entry) =>
        entry.Written.AsSpan().ContainsAny("=:") ? ClusterSecrets.NamesIn(entry.Written) : [entry.Name];

    private IEnumerable<EnvEntry> EntriesOf(VariableFile file) => file.IsOfService || _opened.Contains(file.Path)
        ? file.Entries
        : file.Entries.Where(one => _names.Contains(one.Name) && !ProgramOptions.ShellVariables.ContainsKey(one.Name));
}
