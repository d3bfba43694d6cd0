using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live;

/// <summary>Connects the real pipes of a program that has just been started with its standard files.</summary>
internal sealed class LiveOutput : IDisposable
{
    private const int MaxAtOnce = 1 << 16;

    private readonly ProgramProcess _process;
    private readonly DescriptorTable _files;
    private readonly (SafeFileHandle Pipe, StandardOutput File)[] _outputs;

    /// <summary>Keeps the input from ending; null if it has ended.</summary>
    private readonly SafeFileHandle? _input;

    public LiveOutput(ProgramProcess process)
    {
        (_process, _files, process.Files) = (process, process.Files, new DescriptorTable());
        _outputs = [Output(1), Output(2)];
        if (_files[0] is PipeEnd or StandardInput { IsIdle: true }) _input = Open(0, O_WRONLY);
        (_files[0] as PipeEnd)?.Pipe.Diversion = content =>
        {
            if (!_input!.IsClosed) _input.Transfer(SystemCall.write, content.Span);
        };

        (SafeFileHandle, StandardOutput) Output(int descriptor)
        {
            var pipe = Open(descriptor, O_RDONLY | O_NONBLOCK);
            process.Machine.Live!.Bell.Watch(pipe, Read);
            return (pipe, (StandardOutput)_files[descriptor]!);
        }

        SafeFileHandle Open(int descriptor, int flags) =>
            SandboxFiles.OpenLink(process.Leader!.Tracee.DescriptorLink(descriptor), flags)
            ?? throw new ProgramException($"the output of {process.Name} cannot be read: too many files are open");
    }

    /// <summary>Gets whether all processes have closed their outputs.</summary>
    public bool IsOver => Array.TrueForAll(_outputs, static output => output.Pipe.IsClosed);

    /// <summary>Takes what has been written. A pipe holds no more than one reading takes.</summary>
    public void Read()
    {
        Span<byte> bytes = stackalloc byte[MaxAtOnce];
        foreach (var (pipe, file) in _outputs.Where(static output => !output.Pipe.IsClosed))
        {
            var count = (int)pipe.Transfer(SystemCall.read, bytes);
            if (count > 0) file.Take(_process, bytes[..count].ToArray());
            if (count != 0) continue;
            pipe.Dispose();
            if (!IsOver) continue;
            _files.Release();
            _input?.Dispose();
        }
    }

    public void Dispose()
    {
        foreach (var (pipe, _) in _outputs) pipe.Dispose();
        _input?.Dispose();
    }
}
