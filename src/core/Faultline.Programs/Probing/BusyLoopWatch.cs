using Faultline.Programs.Machines;
using Faultline.Programs.Snapshots;

namespace Faultline.Programs.Probing;

/// <summary>Notices a thread that repeats a few system calls, never waits, and gets nowhere.</summary>
/// <remarks>It counts calls and positions in files, so the result does not depend on the machine.</remarks>
internal sealed class BusyLoopWatch(Machine machine)
{
    /// <summary>A busy loop makes so many system calls without waiting, and of no more kinds.</summary>
    private const int MinCalls = 300_000, MaxKinds = 6;

    /// <summary>A loop that moves data may be work, or may only log its error. It gets so much longer to end.</summary>
    private const int DataFactor = 10;

    /// <summary>It must also last so much longer than any loop before the faults, such as one of the start.</summary>
    private const int UsualFactor = 4;

    private const long SampleInterval = Machine.Second / 100;

    private readonly Dictionary<NodeId, long> _longest = [];
    private Loop? _loop;
    private long _nextSample;

    /// <summary>Looks at the threads between two turns.</summary>
    /// <returns>The node with a busy loop, and the words that follow its name; null for none.</returns>
    public (NodeId Node, string Words)? Poll(bool isBaseline)
    {
        _loop?.NoteCall();
        if (machine.Now < _nextSample) return null;
        _nextSample = machine.Now + SampleInterval;
        if (_loop is null || !_loop.TakesAllTime || _loop.Kinds.Count > MaxKinds)
        {
            var thread = machine.Runnable.Find(static thread => !thread.Process.Host.Host.Id.IsClient);
            _loop = thread is null ? null : new Loop(thread);
            return null;
        }

        _loop.Sample();
        var usual = _longest.GetValueOrDefault(_loop.Node);
        if (isBaseline)
        {
            _longest[_loop.Node] = Math.Max(usual, _loop.CallsWithoutInput);
            return null;
        }

        var limit = Math.Max(MinCalls, UsualFactor * usual);
        if (_loop.CallsWithoutData < limit && _loop.CallsWithoutInput < DataFactor * limit) return null;
        var kinds = string.Join(", ", _loop.Kinds);
        return (_loop.Node, $"runs a busy loop: it calls {kinds} again and again without waiting");
    }

    /// <summary>The calls of one thread since it was found running.</summary>
    private sealed class Loop(ProgramThread thread)
    {
        private readonly long _begun = thread.Machine.Now;
        private readonly int _firstCall = thread.Waits;
        private int _lastInput = thread.Waits, _lastData = thread.Waits;
        private int? _readFile, _writtenFile;
        private long _readPosition, _writePosition, _bytesRead = thread.BytesRead;

        public NodeId Node => thread.Process.Host.Host.Id;

        public SortedSet<SystemCall> Kinds { get; } = [];

        public bool TakesAllTime => thread.State != RunState.Ended
            && 4L * (thread.Waits - _firstCall) * Machine.Microsecond >= thread.Machine.Now - _begun;

        /// <summary>Gets the calls since it last read further in a file, which must end some time.</summary>
        public int CallsWithoutInput => thread.Waits - _lastInput;

        /// <summary>Gets the calls since it last did that, wrote further, or read from a pipe or socket.</summary>
        public int CallsWithoutData => thread.Waits - _lastData;

        public void NoteCall()
        {
            Kinds.Add(thread.Call);
            if (thread.Call is SystemCall.read or SystemCall.readv) _readFile = thread.Int(0);
            if (thread.Call is SystemCall.write or SystemCall.writev) _writtenFile = thread.Int(0);
        }

        public void Sample()
        {
            var read = PositionOf(_readFile);
            var written = PositionOf(_writtenFile);
            if (read > _readPosition) _lastInput = thread.Waits;
            var isAtOffsets = Kinds.Contains(SystemCall.pread64) || Kinds.Contains(SystemCall.pwrite64);
            if (isAtOffsets || read > _readPosition || written != _writePosition || thread.BytesRead > _bytesRead)
                _lastData = thread.Waits;
            _readPosition = Math.Max(_readPosition, read);
            _writePosition = written;
            _bytesRead = thread.BytesRead;
        }

        /// <summary>Gets the position in a real file; 0 for others, and for one that has been closed.</summary>
        private long PositionOf(int? descriptor)
        {
            if (descriptor is not { } number || thread.Process.Files[number] is not null) return 0;
            try
            {
                return DescriptorState.Of(thread.Tracee, number).Position;
            }
            catch (IOException)
            {
                return 0;
            }
        }
    }
}
