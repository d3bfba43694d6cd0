using Faultline.Programs.Disks;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Sandboxes;

/// <summary>Gives the owner of files the rights that their modes deny, until it is disposed.</summary>
/// <remarks>An ordinary user owns all files of a sandbox, and can so do what root does in spite of a mode.</remarks>
internal sealed class OwnerRights : IDisposable
{
    private readonly Stack<(SafeFileHandle File, int Mode)> _lifted = [];

    /// <summary>Adds rights to a file or folder of a sandbox, if it lacks them.</summary>
    /// <param name="real">The path by which the tracer reaches it.</param>
    /// <param name="state">What is there; null for nothing.</param>
    /// <param name="rights">The bits of the mode.</param>
    public void Add(string real, FileState? state, int rights)
    {
        if (state is not { IsLink: false, Mode: var mode } || (mode & rights) == rights) return;
        if (SandboxFiles.OpenLink(real, O_PATH) is not { } file) return;
        _lifted.Push((file, mode));
        SetMode(file, mode | rights);
    }

    public void Dispose()
    {
        while (_lifted.TryPop(out var lifted))
        {
            SetMode(lifted.File, lifted.Mode);
            lifted.File.Dispose();
        }
    }

    private static void SetMode(SafeFileHandle file, int mode) =>
        _ = SavedFile.SetMode(FormattableString.Invariant($"/proc/self/fd/{file.Number}"), mode & ~S_IFMT);
}
