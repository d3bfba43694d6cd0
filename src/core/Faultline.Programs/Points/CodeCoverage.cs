using System.Runtime.CompilerServices;
using Faultline.Programs.Code;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Points;

/// <summary>Collects which code of their programs the nodes of many runs have reached. It changes no run.</summary>
/// <remarks>
/// Each basic block that no run has reached gets a breakpoint, which removes itself. So it costs less and less.
/// Runs on several threads can share it.
/// </remarks>
public sealed class CodeCoverage
{
    private readonly ConditionalWeakTable<FunctionTable, CoveredProgram> _byTable = [];

    /// <summary>By the places of their blocks, so that copies of one file count together.</summary>
    private readonly Dictionary<ulong, CoveredProgram> _programs = [];

    /// <summary>Gets the programs of which any named function was reached, ordered by their paths.</summary>
    public IReadOnlyList<ProgramCoverage> Programs
    {
        get
        {
            lock (_programs)
            {
                return
                [
                    .. _programs.OrderBy(static one => one.Value.Path, StringComparer.Ordinal)
                        .ThenBy(static one => one.Key).Select(static one => one.Value.Describe())
                        .Where(static program => program.Functions.Any(static one => one.Reach != CodeReach.Never)),
                ];
            }
        }
    }

    /// <summary>Gets how code counts that is reached now.</summary>
    internal CodeReach Reach { get; private set; } = CodeReach.WithoutFaults;

    /// <summary>Says that the runs without faults are over: what is new from now on was reached under faults.</summary>
    public void BeginFaults() => Reach = CodeReach.UnderFaults;

    /// <summary>Gets the blocks of a program that a process has started.</summary>
    internal CoveredProgram Of(ProgramProcess process, MappedCode code) => _byTable.GetValue(code.Functions, _ =>
    {
        var (name, path) = (process.Name, process.Host.Sandbox.Files.PathOf(code.Region.Path));
        var read = new CoveredProgram(name, path, ProgramBlocks.Of(process.Host, code));
        lock (_programs) return _programs.TryAdd(read.Digest, read) ? read : _programs[read.Digest];
    });
}

/// <summary>What runs have reached of one program.</summary>
/// <param name="Name">The name under which it was first started.</param>
/// <param name="Path">Its file, as its hosts see it.</param>
/// <param name="Functions">Its own functions, without those of its language, ordered by name.</param>
public sealed record ProgramCoverage(string Name, string Path, IReadOnlyList<FunctionCoverage> Functions);

/// <summary>What runs have reached of one function.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Reach">When it was entered.</param>
/// <param name="Blocks">The number of its basic blocks.</param>
/// <param name="WithoutFaults">The number of those that were reached without faults.</param>
/// <param name="UnderFaults">The number of those that were reached only under faults.</param>
public sealed record FunctionCoverage(string Name, CodeReach Reach, int Blocks, int WithoutFaults, int UnderFaults);

/// <summary>When code was reached.</summary>
public enum CodeReach
{
    /// <summary>In no run.</summary>
    Never,

    /// <summary>In a run without faults.</summary>
    WithoutFaults,

    /// <summary>Only in runs with faults.</summary>
    UnderFaults,
}
