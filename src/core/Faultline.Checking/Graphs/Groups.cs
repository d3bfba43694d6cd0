namespace Faultline.Checking.Graphs;

/// <summary>The numbers from 0, sorted into groups, such as the steps of each key. Each group is in ascending order.</summary>
internal sealed class Groups
{
    private readonly int[] _starts;
    private readonly int[] _members;

    /// <param name="count">The number of groups.</param>
    /// <param name="groupOf">The group of each number; negative for none.</param>
    public Groups(int count, ReadOnlySpan<int> groupOf)
    {
        _starts = new int[count + 1];
        foreach (var group in groupOf)
            if (group >= 0) _starts[group + 1]++;
        for (var group = 0; group < count; group++) _starts[group + 1] += _starts[group];
        _members = new int[_starts[count]];
        var next = _starts[..^1];
        for (var number = 0; number < groupOf.Length; number++)
            if (groupOf[number] >= 0) _members[next[groupOf[number]]++] = number;
    }

    /// <summary>The number of members of all groups together.</summary>
    public int Members => _members.Length;

    public ReadOnlySpan<int> Of(int group) => _members.AsSpan(_starts[group].._starts[group + 1]);
}
