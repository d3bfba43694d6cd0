using System.Security.Cryptography.X509Certificates;

namespace Faultline.Tests;

/// <summary>
/// What the releases have stored, in <c>tests/Released</c>. Their packages are too large for it, and are read from the
/// directory that <c>FAULTLINE_RELEASES</c> names, if any.
/// </summary>
/// <remarks>Paths begin with the commit of the release, such as <c>7cac0c3/data/kv-paxos</c>.</remarks>
internal static class Releases
{
    private static readonly string[] Roots = [Path.Combine(Checkout.Root, "tests", "Released"), .. GivenRoot()];

    /// <summary>Finds files and directories in all releases that are at hand.</summary>
    /// <param name="pattern">A path within a release. Each of its parts can have wildcards.</param>
    public static IEnumerable<string> Find(string pattern) =>
        Roots.SelectMany(root => FindIn(root, pattern)).Distinct().Order(StringComparer.Ordinal);

    /// <summary>Gets the full path of an original, which tests must not change.</summary>
    public static string PathOf(string path) => Roots.Select(root => Path.Combine(root, path)).First(Path.Exists);

    /// <summary>Copies a directory. Only the owner can read the copies, as keys require.</summary>
    public static void Copy(string path, string target)
    {
        foreach (var file in Directory.EnumerateFiles(PathOf(path), "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(target, Path.GetRelativePath(PathOf(path), file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.WriteAllBytes(copy, File.ReadAllBytes(file));
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(copy, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    /// <summary>Gets a clock at which the certificates in a directory of keys have not expired yet.</summary>
    public static TimeProvider ClockOf(string keys)
    {
        using var authority = X509Certificate2.CreateFromPem(File.ReadAllText(Path.Combine(keys, "ca.crt")));
        return new StoppedClock(authority.NotBefore.AddDays(7));
    }

    private static IEnumerable<string> FindIn(string root, string pattern)
    {
        IEnumerable<string> found = [root];
        foreach (var part in $"*/{pattern}".Split('/'))
            found = found.Where(Directory.Exists).SelectMany(parent => Directory.GetFileSystemEntries(parent, part));
        return found.Select(path => Path.GetRelativePath(root, path).Replace('\\', '/'));
    }

    private static string[] GivenRoot() =>
        Environment.GetEnvironmentVariable("FAULTLINE_RELEASES") is [_, ..] root ? [root] : [];

    private sealed class StoppedClock(DateTimeOffset now) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => now.ToUniversalTime();
    }
}
