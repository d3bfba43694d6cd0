namespace Faultline.Programs.Sandboxes.Emulation;

// What a snapshot needs in order to save this sandbox, and to make it again.
internal sealed partial class EmulatedSandbox
{
    /// <summary>What <see cref="CopiedFiles.Programs"/> had, by the numbers that programs see.</summary>
    private Dictionary<int, FoundFile> _programs = [];

    public override IEnumerable<(string Name, FileTree Tree)> Trees => [("/", new(_files.Root, _files.Root))];

    public override IEnumerable<long> SegmentNumbers => _segments.Real;

    /// <remarks>Programs see none of the kernel's numbers.</remarks>
    public override int LastNumber { get; set; }

    public override string KeeperPath(string outside) => outside;

    public override Sandbox Renew(Func<Sandbox> create, Relocation moves)
    {
        _launcher = CreateLauncher();
        _files.Renew(moves);
        _segments.Renew();
        _programs = [];
        foreach (var (thread, program) in _files.Programs)
            _programs[_numbers.Own(thread)] = program with { Real = moves.Apply(program.Real) };
        _files.Programs.Clear();
        _numbers.Forget();
        _numbers.Replace(_numbers.Keeper, _launcher.Process);
        return this;
    }

    public override Launcher Recreate(int number, Launcher creator, int flags)
    {
        var created = creator.Fork(flags);
        _numbers.Replace(number, created.Process);
        if (_programs.TryGetValue(number, out var program)) _files.Programs[created.Process.Id] = program;
        return created;
    }

    public override long Recreate(long number, in SegmentState segment) => _segments.InPlaceOf(number);
}
