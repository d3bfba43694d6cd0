namespace Faultline.Programs.Machines;

/// <summary>
/// Where a run has left the behaviour of Linux: each place once for each program, in the order of use.
/// </summary>
internal sealed class Differences
{
    private readonly List<ProgramDifference> _all = [];

    public IReadOnlyList<ProgramDifference> All => _all;

    /// <summary>Notes that a program has used something that is missing or only pretended.</summary>
    /// <param name="process">The program.</param>
    /// <param name="what">The kernel's name for it, such as <c>io_uring_setup</c> or <c>SO_MARK</c>.</param>
    /// <param name="outcome">What the program has got instead, such as <c>fails with ENOSYS</c>.</param>
    public void Add(ProgramProcess process, string what, string outcome)
    {
        var difference = new ProgramDifference(process.Name, what, outcome);
        if (!_all.Contains(difference)) _all.Add(difference);
    }
}
