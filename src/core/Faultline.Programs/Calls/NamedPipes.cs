using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Calls;

/// <summary>Named pipes (<c>mkfifo</c>): whoever opens one waits for its other end.</summary>
/// <param name="machine">The simulation.</param>
internal sealed class NamedPipes(Machine machine) : IRenumbered
{
    /// <summary>What has been opened, by its host and its file.</summary>
    private Dictionary<(NodeId Host, FileNumber File), Pipe> _pipes = [];

    public void Renumber(Relocation moves) => _pipes = _pipes.Where(one => moves.Files.ContainsKey(one.Key.File))
        .ToDictionary(one => (one.Key.Host, moves.Files[one.Key.File]), static one => one.Value);

    /// <summary>Opens a named pipe.</summary>
    /// <param name="thread">Who opens it.</param>
    /// <param name="file">Its file.</param>
    /// <param name="flagsArgument">Which argument of the call has the flags.</param>
    public Answer Open(ProgramThread thread, FileNumber file, int flagsArgument)
    {
        var (name, flags) = ((thread.Process.Host.Host.Id, file), thread.Int(flagsArgument));
        if (!_pipes.TryGetValue(name, out var pipe) || !(pipe.HasReader || pipe.HasWriter))
            _pipes[name] = pipe = new Pipe { HasName = true };
        if ((flags & (O_ACCMODE | O_NONBLOCK)) == (O_WRONLY | O_NONBLOCK) && !pipe.HasReader) return -ENXIO;
        pipe.Openers.RemoveAll(static other => !other.Thread.IsStillIn(other.Wait));
        var end = pipe.Openers.Find(other => other.Thread == thread)?.End;
        if (end is null)
        {
            pipe.Openers.ForEach(static other => other.Thread.Wake(RunState.AwaitsOtherEnd));
            pipe.Openers.Add(new PipeOpener(thread, thread.Waits, end = new PipeEnd(machine, pipe, flags)));
        }

        if (!end.HasMetOtherEnd && !end.IsNonblocking) return thread.Wait(RunState.AwaitsOtherEnd);

        // The kernel must not wait. A reader needs no other right for that.
        var arguments = thread.Arguments;
        arguments[flagsArgument] = (ulong)((flags & ~O_ACCMODE) | (end.Writes ? O_RDWR : O_RDONLY) | O_NONBLOCK);
        thread.Tracee.Registers.Arguments = arguments;
        return thread.Open(end.Attach);
    }
}
