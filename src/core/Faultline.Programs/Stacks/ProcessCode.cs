using Faultline.Programs.Code;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Stacks;

/// <summary>The program and the libraries that a process has loaded.</summary>
/// <param name="thread">One of its threads.</param>
internal sealed class ProcessCode(ProgramThread thread)
{
    /// <summary>The beginning of each file, the program first.</summary>
    private readonly List<MemoryRegion> _files =
        [.. MemoryRegion.Of(thread.Tracee).Where(static region => region is { Offset: 0, Path: ['/', ..] })];

    public bool IsGo
    {
        get
        {
            var isGo = false;
            if (_files is [var program, ..])
                CodeLayout.Use(thread.Process.Host, program.Path, (file, _) => isGo = file.IsGo);
            return isGo;
        }
    }

    /// <summary>Gets whether the name of a file begins with one of some texts.</summary>
    public bool Has(params string[] prefixes) => FilesNamed(prefixes).Any();

    /// <summary>Finds a function or a variable that one of those files exports; null if none does.</summary>
    public ulong? Find(string symbol, params string[] prefixes)
    {
        foreach (var region in FilesNamed(prefixes))
        {
            long? distance = null;
            CodeLayout.Use(
                thread.Process.Host, region.Path, (file, _) => distance = file.Export(symbol) - file.AddressOf(0));
            if (distance is { } found) return region.Memory.Address + (ulong)found;
        }

        return null;
    }

    private IEnumerable<MemoryRegion> FilesNamed(string[] prefixes) => _files.Where(region =>
        Array.Exists(prefixes, prefix => Path.GetFileName(region.Path).StartsWith(prefix, StringComparison.Ordinal)));
}
