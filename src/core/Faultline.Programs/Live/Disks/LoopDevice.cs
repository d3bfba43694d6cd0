using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Disks;

/// <summary>A block device with recorded blocks. The kernel removes it with its last user, whoever that is.</summary>
internal sealed unsafe class LoopDevice : IDisposable
{
    private const int SettingsSize = 304, FlagsAt = 60, MaxTries = 100;

    private readonly FuseFile _file;
    private readonly SafeFileHandle _device;

    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public LoopDevice(RecordedBlocks blocks)
    {
        _file = new FuseFile(blocks, HostLimits.DefaultDisk);
        try
        {
            (Path, _device) = Attach(_file.Path);
        }
        catch
        {
            _file.Dispose();
            throw;
        }
    }

    public string Path { get; }

    /// <summary>Mounts its file system nowhere, until the result is closed.</summary>
    /// <param name="type">The file system.</param>
    /// <param name="option">An option without a value.</param>
    /// <exception cref="ProgramException">That fails.</exception>
    public SafeFileHandle Mount(string type, string option)
    {
        fixed (byte* kind = Text(type), key = Text("source"), path = Text(Path), flag = Text(option))
        {
            using var settings = OwnCalls.Open(SystemCall.fsopen, (long)kind, FSOPEN_CLOEXEC);
            OwnCalls.Try(SystemCall.fsconfig, settings.Number, FSCONFIG_SET_STRING, (long)key, (long)path);
            OwnCalls.Try(SystemCall.fsconfig, settings.Number, FSCONFIG_SET_FLAG, (long)flag);
            Launcher.Check(
                OwnCalls.Try(SystemCall.fsconfig, settings.Number, FSCONFIG_CMD_CREATE), $"{type} cannot be mounted");
            return OwnCalls.Open(SystemCall.fsmount, settings.Number, FSMOUNT_CLOEXEC);
        }
    }

    public void Dispose()
    {
        _device.Dispose();
        _file.Dispose();
    }

    private static byte[] Text(string text) => PathText.BytesOf(text + '\0');

    private static SafeFileHandle Open(string path) =>
        SandboxFiles.OpenLink(path, O_RDWR) ?? throw new ProgramException($"{path} cannot be opened for a disk");

    private static (string, SafeFileHandle) Attach(string file)
    {
        using var backing = Open(file);
        using var control = Open("/dev/loop-control");
        var settings = new byte[SettingsSize];
        BitConverter.TryWriteBytes(settings, backing.Number | ((long)Simulation.Disks.DiskFile.SectorBytes << 32));
        settings[FlagsAt] = LO_FLAGS_AUTOCLEAR;
        for (var tries = 0; ; tries++)
        {
            var path = FormattableString.Invariant($"/dev/loop{control.Control(LOOP_CTL_GET_FREE, [])}");
            var device = Open(path);
            var result = device.Control(LOOP_CONFIGURE, settings);
            if (result == 0) return (path, device);
            device.Dispose();

            // Another process has been quicker.
            if (result != -EBUSY || tries == MaxTries) Launcher.Check(result, $"{path} cannot be set up");
        }
    }
}
