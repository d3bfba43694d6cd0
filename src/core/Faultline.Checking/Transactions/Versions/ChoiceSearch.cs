namespace Faultline.Checking.Transactions.Versions;

/// <summary>
/// Selects a side of each choice so that none are contradictory, and learns from every conflict: Marques-Silva and Sakallah, "GRASP: A
/// Search Algorithm for Propositional Satisfiability" (1999).
/// </summary>
/// <remarks>Deterministic: the same choices and limit give the same result.</remarks>
internal sealed class ChoiceSearch(VersionChoices choices, long steps, CancellationToken cancellation)
{
    private const int Free = -1, Decided = -1;

    private readonly int[] _side = [.. Enumerable.Repeat(Free, choices.Count)];
    private readonly int[] _depth = new int[choices.Count], _reason = new int[choices.Count];
    private readonly List<int>?[] _watchedBy = new List<int>?[2 * choices.Count];
    private readonly List<int[]> _learned = [];
    private readonly List<int> _taken = [];
    private readonly List<(int Taken, int Mark)> _decisions = [];
    private readonly Stack<int> _recent = new();
    private readonly bool[] _isSeen = new bool[choices.Count];
    private int _done, _next;

    /// <summary>Whether there is a solution; null if the step limit was reached.</summary>
    /// <param name="given">Sides that are already known.</param>
    public bool? Run(IEnumerable<int> given)
    {
        foreach (var side in given)
        {
            if (_side[side / 2] == side) continue;
            if (_side[side / 2] != Free) return false;
            Take(side, Decided);
        }

        for (var rounds = 0; ; rounds++)
        {
            if ((rounds & 63) == 0) cancellation.ThrowIfCancellationRequested();
            if (choices.Steps > steps) return null;
            if (!Follow(out var conflict))
            {
                if (!Learn(conflict)) return false;
            }
            else if (Next() is >= 0 and var choice)
            {
                _decisions.Add((_taken.Count, choices.Mark()));
                Take(choices.Preferred(choice), Decided);
            }
            else if (choices.IsSolved())
            {
                return true;
            }
            else if (!Learn([.. choices.Conflict]))
            {
                return false;
            }
        }
    }

    private void Take(int side, int reason)
    {
        (_side[side / 2], _depth[side / 2], _reason[side / 2]) = (side, _decisions.Count, reason);
        _taken.Add(side);
    }

    /// <summary>An open choice, preferably one that was part of a recent conflict.</summary>
    private int Next()
    {
        while (_recent.TryPop(out var choice))
            if (_side[choice] == Free) return choice;
        while (_next < _side.Length && _side[_next] != Free) _next++;
        return _next < _side.Length ? _next : -1;
    }

    /// <summary>Propagates the consequences of the selected sides.</summary>
    private bool Follow(out int[] conflict)
    {
        conflict = [];
        while (_done < _taken.Count)
        {
            var side = _taken[_done++];
            if (!choices.TryTake(side))
            {
                conflict = [.. choices.Conflict];
                return false;
            }

            if (_watchedBy[side] is not { } watching) continue;
            var kept = 0;
            for (var i = 0; i < watching.Count; i++)
            {
                var number = watching[i];
                var sides = _learned[number];
                if (sides[0] == side) (sides[0], sides[1]) = (sides[1], sides[0]);
                var other = Array.FindIndex(sides, 2, one => _side[one / 2] != one);
                if (other > 0)
                {
                    (sides[1], sides[other]) = (sides[other], sides[1]);
                    Watch(sides[1], number);
                    continue;
                }

                watching[kept++] = number;
                if (_side[sides[0] / 2] == Free)
                {
                    Take(sides[0] ^ 1, number);
                }
                else if (_side[sides[0] / 2] == sides[0])
                {
                    watching.RemoveRange(kept, i + 1 - kept);
                    conflict = sides;
                    return false;
                }
            }

            watching.RemoveRange(kept, watching.Count - kept);
        }

        return true;
    }

    private void Watch(int side, int number) => (_watchedBy[side] ??= []).Add(number);

    /// <summary>Returns to the level at which a conflict leaves only one side; false if nothing is left.</summary>
    /// <param name="conflict">Selected sides that are contradictory.</param>
    private bool Learn(int[] conflict)
    {
        var depth = conflict.Length == 0 ? 0 : conflict.Max(side => _depth[side / 2]);
        if (depth == 0) return false;
        GoBack(depth);
        var (learned, seen, open, place) = (new List<int>(), new List<int>(), 0, _taken.Count);
        foreach (var side in conflict) See(side);
        while (true)
        {
            do place--;
            while (!_isSeen[_taken[place] / 2] || _depth[_taken[place] / 2] < depth);
            if (--open == 0) break;
            _isSeen[_taken[place] / 2] = false;
            foreach (var side in _learned[_reason[_taken[place] / 2]])
                if (side / 2 != _taken[place] / 2) See(side);
        }

        learned.Insert(0, _taken[place]);
        foreach (var choice in seen)
        {
            _isSeen[choice] = false;
            _recent.Push(choice);
        }

        // The second side is watched too, so it must be the one that is undone last.
        var back = 0;
        for (var i = 1; i < learned.Count; i++)
        {
            if (_depth[learned[i] / 2] <= back) continue;
            back = _depth[learned[i] / 2];
            (learned[1], learned[i]) = (learned[i], learned[1]);
        }

        GoBack(back);
        var reason = Decided;
        if (learned.Count > 1)
        {
            reason = _learned.Count;
            _learned.Add([.. learned]);
            Watch(learned[0], reason);
            Watch(learned[1], reason);
        }

        Take(learned[0] ^ 1, reason);
        return true;

        void See(int side)
        {
            var choice = side / 2;
            if (_isSeen[choice] || _depth[choice] == 0) return;
            _isSeen[choice] = true;
            seen.Add(choice);
            if (_depth[choice] == depth) open++;
            else learned.Add(side);
        }
    }

    /// <summary>Undoes all selections beyond a depth.</summary>
    private void GoBack(int depth)
    {
        if (_decisions.Count <= depth) return;
        var (taken, mark) = _decisions[depth];
        for (var i = taken; i < _taken.Count; i++)
        {
            _side[_taken[i] / 2] = Free;
            _next = Math.Min(_next, _taken[i] / 2);
        }

        _taken.RemoveRange(taken, _taken.Count - taken);
        _decisions.RemoveRange(depth, _decisions.Count - depth);
        _done = taken;
        choices.GoBack(mark);
    }
}
