using Faultline.Programs.Sandboxes.Containers;

namespace Faultline.Programs;

/// <summary>An unpacked container image, with the fields of its configuration.</summary>
/// <param name="Name">The name by which the user knows it.</param>
/// <param name="Digest">The digest of its configuration, which Docker shows as its ID: <c>sha256:...</c>.</param>
/// <param name="Root">The folder of this machine with its files, without links. Runs never change it.</param>
public sealed record ContainerImage(string Name, string Digest, string Root)
{
    private const string UsualPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>Gets the words before each command.</summary>
    public IReadOnlyList<string> Entrypoint { get; init; } = [];

    /// <summary>Gets the default command.</summary>
    public IReadOnlyList<string> Cmd { get; init; } = [];

    /// <summary>Gets its variables.</summary>
    public IReadOnlyDictionary<string, string> Env { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets its variables, with Docker's <c>PATH</c> if it has none.</summary>
    public IReadOnlyDictionary<string, string> Variables =>
        Env.ContainsKey("PATH") ? Env : new Dictionary<string, string>(Env) { ["PATH"] = UsualPath };

    /// <summary>Gets its user, as <c>USER</c> or <c>USER:GROUP</c> with names or numbers; null for root.</summary>
    public string? User { get; init; }

    /// <summary>Gets the folder in which its programs start.</summary>
    public string WorkingDir { get; init; } = "/";

    /// <summary>Gets the paths at which each of its hosts has a volume.</summary>
    public IReadOnlyList<string> Volumes { get; init; } = [];

    /// <summary>Gets the owners of its files by their paths, except root's. The unpacked ones are the user's.</summary>
    public IReadOnlyDictionary<string, (int User, int Group)> Owners { get; init; } =
        new Dictionary<string, (int, int)>();

    /// <summary>Gets the setuid and setgid bits of its files by their paths. The unpacked ones lack them.</summary>
    internal IReadOnlyDictionary<string, UnixFileMode> SetIdBits { get; init; } =
        new Dictionary<string, UnixFileMode>();

    /// <summary>Gets its whole configuration as JSON, which also has its health check, ports and labels.</summary>
    public string Configuration { get; init; } = "{}";

    /// <summary>Gets the name and digest by which a registry serves exactly this image; null if none has.</summary>
    public string? Origin { get; init; }

    /// <summary>Gets the program that <c>docker run</c> would start.</summary>
    /// <param name="command">Replaces <see cref="Cmd"/>; null for the image's.</param>
    /// <param name="entrypoint">Replaces <see cref="Entrypoint"/>, and drops the image's command.</param>
    /// <returns>The program, with the image's variables and folder.</returns>
    /// <exception cref="ProgramException">There is no word to start.</exception>
    public ProgramOptions Run(IReadOnlyList<string>? command = null, IReadOnlyList<string>? entrypoint = null) =>
        Exec([.. entrypoint ?? Entrypoint, .. command ?? (entrypoint is null ? Cmd : [])]);

    /// <summary>Gets a program that <c>docker exec</c> would start, which is without the entry point.</summary>
    /// <param name="words">Its name and arguments.</param>
    /// <returns>The program, with the image's variables and folder.</returns>
    /// <exception cref="ProgramException">There is no word to start.</exception>
    public ProgramOptions Exec(IReadOnlyList<string> words) => words is [var name, ..]
        ? new(name) { Arguments = [.. words.Skip(1)], Image = this, Folder = WorkingDir, Environment = Variables }
        : throw new ProgramException($"the image {Name} has no command of its own: give it one");

    /// <summary>Finds a file or folder of the image. Links lead to where they lead inside it.</summary>
    /// <param name="path">The full path that programs use.</param>
    /// <param name="mounts">The mounts of a host, whose sources are then found too.</param>
    /// <returns>Its path on this machine; null if there is none.</returns>
    public string? Find(string path, IReadOnlyList<Mount>? mounts = null) =>
        new ImagePaths(this, mounts ?? []).Find(path);
}
