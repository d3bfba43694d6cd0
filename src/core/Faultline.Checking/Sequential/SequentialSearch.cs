using Faultline.Checking.Causal;
using Faultline.Checking.Linearizability.Search;

namespace Faultline.Checking.Sequential;

/// <summary>
/// Searches for a legal order of all operations that keeps the order of each process: depth first, iteratively, with memoization.
/// </summary>
/// <remarks>
/// A configuration consists of the position of each process and the state of all parts. If a legal read can be next, it is taken at once,
/// without trying alternatives. Any order that continues from here allows moving it to the front, because it does not change the state and
/// everything that must precede it is done. Operations are tried in the order of their invocations, which in real systems is close to the
/// order in which they took effect. Optional operations come last.
/// </remarks>
/// <param name="machine">The object.</param>
/// <param name="order">The operations.</param>
/// <param name="precedence">The precedence that is already known; null for none.</param>
internal sealed class SequentialSearch<TMachine>(TMachine machine, ProcessOrder order, Precedence? precedence)
    where TMachine : struct, ISequentialMachine
{
    private const long StepsBetweenCancellationChecks = 1 << 14;
    private const int Untried = -1;
    private const int Exhausted = int.MaxValue;

    private readonly int[] _position = new int[order.Processes.Length];
    private readonly HashSet<UInt128> _visited = [];
    private readonly List<int> _path = [];
    private readonly List<int> _cursors = [Untried];
    private UInt128 _positions;
    private int _done;

    /// <summary>The number of times that an operation was tried.</summary>
    public long Steps { get; private set; }

    /// <summary>The number of configurations that were entered.</summary>
    public long States { get; private set; }

    /// <summary>The length of the longest legal order so far, without optional operations.</summary>
    public int Longest { get; private set; }

    /// <summary>The number of operations that are not optional.</summary>
    public int Needed { get; } = Enumerable.Range(0, order.Count).Count(i => !machine.IsOptional(i));

    /// <summary>Whether the search hit a limit.</summary>
    public bool IsOutOfSteps { get; private set; }

    /// <summary>Runs the search. Call this only once.</summary>
    /// <returns>The order; null if none was found.</returns>
    public List<int>? Run(long stepLimit, long stateLimit, CancellationToken cancellation)
    {
        var nextCancellationCheck = 0L;
        while (_done < Needed)
        {
            if (Steps >= nextCancellationCheck)
            {
                cancellation.ThrowIfCancellationRequested();
                nextCancellationCheck = Steps + StepsBetweenCancellationChecks;
            }

            if (Steps > stepLimit || _visited.Count > stateLimit)
            {
                IsOutOfSteps = true;
                return null;
            }

            if (_cursors[^1] == Untried && TakeRead()) continue;
            if (TakeNext()) continue;
            if (_path.Count == 0) return null;
            Leave();
        }

        return _path;
    }

    private bool TakeRead()
    {
        for (var process = 0; process < _position.Length; process++)
        {
            var operation = HeadOf(process);
            if (operation < 0 || !machine.IsReadOnly(operation) || !IsReady(operation) || !TryDo(operation)) continue;
            _cursors[^1] = Exhausted;
            Enter(operation);
            return true;
        }

        return false;
    }

    private bool TakeNext()
    {
        while (_cursors[^1] != Exhausted)
        {
            var (operation, least) = (-1, Exhausted);
            for (var process = 0; process < _position.Length; process++)
            {
                var head = HeadOf(process);
                if (head < 0 || machine.IsReadOnly(head)) continue;
                var rank = machine.IsOptional(head) ? head + order.Count : head;
                if (rank > _cursors[^1] && rank < least) (operation, least) = (head, rank);
            }

            _cursors[^1] = least;
            if (operation < 0 || !IsReady(operation) || !TryDo(operation)) continue;
            Advance(operation, 1);
            if (_visited.Add(_positions ^ machine.Digest))
            {
                Advance(operation, -1);
                Enter(operation);
                return true;
            }

            Advance(operation, -1);
            machine.Undo(operation);
        }

        return false;
    }

    private int HeadOf(int process)
    {
        var operations = order.Processes[process];
        return _position[process] < operations.Length ? operations[_position[process]] : -1;
    }

    private bool IsReady(int operation)
    {
        if (precedence is null) return true;
        var before = precedence.ClockOf(operation);
        for (var process = 0; process < before.Length; process++)
        {
            if (before[process] > _position[process]) return false;
        }

        return true;
    }

    private bool TryDo(int operation)
    {
        Steps++;
        return machine.TryDo(operation);
    }

    private void Enter(int operation)
    {
        Advance(operation, 1);
        States++;
        _path.Add(operation);
        _cursors.Add(Untried);
        if (!machine.IsOptional(operation)) _done++;
        Longest = Math.Max(Longest, _done);
    }

    private void Leave()
    {
        var operation = _path[^1];
        _path.RemoveAt(_path.Count - 1);
        _cursors.RemoveAt(_cursors.Count - 1);
        if (!machine.IsOptional(operation)) _done--;
        Advance(operation, -1);
        machine.Undo(operation);
    }

    private void Advance(int operation, int by)
    {
        var process = order.ProcessOf[operation];
        _positions ^= Digests.OfPosition(process, _position[process]) ^ Digests.OfPosition(process, _position[process] + by);
        _position[process] += by;
    }
}
