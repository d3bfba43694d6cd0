using System.Text.RegularExpressions;

namespace Faultline.Workbench.Images;

/// <summary>The name of an image in a registry, with all that Docker adds to a short one.</summary>
/// <param name="Registry">The host, perhaps with a port.</param>
/// <param name="Repository">The path on it.</param>
/// <param name="Version">A tag, or the digest of a manifest.</param>
internal sealed partial record ImageName(string Registry, string Repository, string Version)
{
    public const string DockerHub = "docker.io";

    /// <summary>
    /// Reads a name such as <c>redis:7</c> or <c>example.org/team/shop@sha256:...</c>; null if it is none.
    /// </summary>
    public static ImageName? Parse(string text)
    {
        if (Form().Match(text) is not { Success: true, Groups: var parts }) return null;
        var registry = parts["host"].Value is "" or "index.docker.io" ? DockerHub : parts["host"].Value;
        var path = parts["path"].Value;
        return new(
            registry, registry == DockerHub && !path.Contains('/', StringComparison.Ordinal) ? "library/" + path : path,
            parts["digest"].Success ? parts["digest"].Value : parts["tag"].Success ? parts["tag"].Value : "latest");
    }

    /// <summary>Gets whether two names mean one image. Podman puts <c>localhost/</c> before those it builds.</summary>
    public static bool AreSame(string wanted, string found) => wanted == found || (Parse(wanted) is { } name
        && (name == Parse(found) || Parse("localhost/" + wanted) is { } local && local == Parse(found)));

    public override string ToString() =>
        $"{Registry}/{Repository}{(Version.Contains(':', StringComparison.Ordinal) ? '@' : ':')}{Version}";

    [GeneratedRegex(
        @"^(?!-)(?:(?<host>(?:localhost|[a-zA-Z0-9-]+(?:\.[a-zA-Z0-9-]+)+)(?::[0-9]{1,5})?|[a-zA-Z0-9-]+:[0-9]{1,5})/)?"
        + @"(?<path>[a-z0-9]+(?:(?:[./]|__?|-+)[a-z0-9]+)*)"
        + @"(?::(?<tag>[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,127}))?(?:@(?<digest>sha256:[0-9a-f]{64}))?\z")]
    private static partial Regex Form();
}
