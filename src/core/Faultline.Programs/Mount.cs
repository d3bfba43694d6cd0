namespace Faultline.Programs;

/// <summary>Files that a host with an image has at a path, in place of the image's.</summary>
/// <remarks>Hosts whose mounts have the same kind and source share their files.</remarks>
/// <param name="Kind">What they begin with, and how long they last.</param>
/// <param name="Source">
/// The full path of a file or folder of this machine, or the name of a volume; null for one that only this host has.
/// </param>
/// <param name="Target">The full path at which programs see them.</param>
public sealed record Mount(MountKind Kind, string? Source, string Target)
{
    /// <summary>Gets whether programs can only read them.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>Gets the file of a mount of the kind <see cref="MountKind.Text"/>; null for the others.</summary>
    public MountedText? Text { get; init; }

    /// <summary>Gets whether that file is the socket of an imitated container engine.</summary>
    internal bool IsEngineSocket { get; private init; }

    /// <summary>Gets such a socket. It has no source, so nothing leads from it to a real engine.</summary>
    internal static Mount EngineSocket(string target) => new(MountKind.Text, Source: null, target)
    {
        Text = new MountedText("", (UnixFileMode)0b110_110_110, Owner: (0, 0)),
        IsReadOnly = true,
        IsEngineSocket = true,
    };
}

/// <summary>A file that exists only in a container, such as a secret from a variable.</summary>
/// <param name="Content">Its content.</param>
/// <param name="Mode">Its permissions.</param>
/// <param name="Owner">The numbers of its user and group.</param>
public sealed record MountedText(string Content, UnixFileMode Mode, (int User, int Group) Owner);

/// <summary>The kinds of mounts, as Docker names them.</summary>
public enum MountKind
{
    /// <summary>Begins as a copy of a file or folder of this machine, or empty if that is missing.</summary>
    Bind,

    /// <summary>Begins with what the image has at its path, and survives a new container.</summary>
    Volume,

    /// <summary>Is empty at each start of its host.</summary>
    Tmpfs,

    /// <summary>Begins as the file <see cref="Mount.Text"/>.</summary>
    Text,
}
