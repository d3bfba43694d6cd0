using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>Collects the <see cref="ProgramInputs"/> of a run.</summary>
internal sealed partial class UsedFiles
{
    private const int MaxPaths = 200_000, MaxPrograms = 1_000, MaxWords = 200;
    private const int MaxConfigurations = 100, MaxConfiguration = 64 << 10;

    private readonly HashSet<string> _paths = new(StringComparer.Ordinal);
    private readonly List<StartedProgram> _programs = [];
    private readonly List<ConfigurationFile> _configurations = [];

    public ProgramInputs Inputs => new(_programs, _configurations, [.. _paths.Order(StringComparer.Ordinal)]);

    /// <summary>A program uses a file, whose path begins at the root of the sandbox.</summary>
    /// <remarks>Of a container, only the sources of its bind mounts are files of this machine.</remarks>
    public void Add(ProgramHost host, string path)
    {
        if (host.Container is { } container)
        {
            if (path is not ['/', ..]
                || container.MountAt(Path.GetFullPath(path)) is not { Volume.Mount.Kind: MountKind.Bind } bind)
                return;
            path = host.AsRecorded(bind.Volume.Mount.Source!) + Path.GetFullPath(path)[bind.Target.Length..];
        }

        if (_paths.Count < MaxPaths && path is ['/', ..] && !SandboxFiles.IsKernels(path))
            _paths.Add(host.Paths.Origin(Path.GetFullPath(path)));
    }

    /// <summary>A program opens a file that exists.</summary>
    public void Open(ProgramHost host, string path, FileState state)
    {
        Add(host, path);
        if (state is not { IsFile: true, Size: > 0 and <= MaxConfiguration } || host.Host.Id.IsClient
            || _configurations.Count >= MaxConfigurations || host.RealFiles.MayHaveLeases
            || !Configuration.IsMatch(path))
            return;
        var real = host.Paths.Origin(Path.GetFullPath(path));
        if (_configurations.Exists(one => one.Host == host.Host.Id && one.Path == real)) return;
        host.RealFiles.Watcher.Hide(() =>
        {
            using var file = host.Sandbox.Files.Open(path, O_RDONLY | O_NONBLOCK);
            var bytes = new byte[state.Size];
            if (file is not null && RandomAccess.Read(file, bytes, 0) is var length
                && !bytes.AsSpan(0, length).Contains((byte)0))
                _configurations.Add(
                    new ConfigurationFile(host.Host.Id, real, Encoding.UTF8.GetString(bytes, 0, length)));
        });
    }

    /// <summary>A program has begun. Many overwrite their command line later.</summary>
    public static StartedProgram Describe(ProgramThread thread, StartVector start) => new(
        thread.Process.Host.Host.Id,
        thread.Process.Host.Paths.Origin(thread.Sandbox.ProgramPath(thread.Tracee)),
        [.. start.Arguments.Take(MaxWords).Select(word => thread.Tracee.ReadText(word))])
    {
        Image = thread.Sandbox.Container?.Image,
    };

    /// <summary>The program of a process is one that a report names.</summary>
    public void Name(ProgramProcess process)
    {
        if (process.Program is { } program && _programs.Count < MaxPrograms
            && !_programs.Exists(one => one.Host == program.Host && one.File == program.File))
            _programs.Add(program);
    }

    /// <summary>Such names have settings, unless they belong to the operating system or to a runtime.</summary>
    [GeneratedRegex(@"^(?!/usr/|/etc/(?:ssl|java|security|ld\.so|(?:nsswitch|resolv|host|gai)\.conf)|.*/pyvenv\.cfg)"
        + @".*\.(?:conf|cfg|cnf|config|ini|properties|toml|ya?ml|hcl)$")]
    private static partial Regex Configuration { get; }
}
