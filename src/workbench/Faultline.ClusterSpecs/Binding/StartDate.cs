using System.IO.Enumeration;
using System.Text;
using System.Text.Json.Nodes;
using Faultline.Programs;
using Faultline.Programs.Sandboxes;

namespace Faultline.Workbench.Binding;

/// <summary>Chooses the date on which the programs of a project find their images and certificates valid.</summary>
/// <remarks>It follows from those files alone, so a seed gives the same run tomorrow.</remarks>
internal static class StartDate
{
    private const int MaxBytes = 64 << 10, MaxDepth = 12;

    private static readonly DateTimeOffset Usual = ProgramDate.Usual;
    private static readonly string[] Endings = [".pem", ".crt", ".cer", ".cert", ".der", ".jks", ".p12", ".pfx"];
    private static readonly string[] CertificateFolders = ["", "certs", "certificates", "tls", "ssl", "pki"];

    /// <summary>The directories whose certificates are not the project's.</summary>
    private static readonly string[] Foreign =
        ["faultline-out", ".git", "node_modules", "site-packages", "dist-packages", "vendor", "ca-certificates"];

    /// <summary>Gets the first full hour after all images were built at which most certificates are valid.</summary>
    /// <param name="hosts">The programs.</param>
    /// <param name="followsImages">Whether the dates of images count.</param>
    /// <returns>The date; null for the usual one.</returns>
    public static DateTimeOffset? Of(IReadOnlyList<ProgramOptions> hosts, bool followsImages)
    {
        var images = hosts.SelectMany(static host => host.WithOthers).Select(static program => program.Image)
            .OfType<ContainerImage>().DistinctBy(static image => image.Digest).ToList();
        var first = images.Where(_ => followsImages).Select(CreationOf).Append(Usual).Max();

        // A reproducible build gives its image a date long before that of its files.
        var inImages = images.Where(image => !followsImages || CreationOf(image) <= Usual)
            .SelectMany(static image => FilesIn(image.Root, MaxDepth)).Where(HasEnding).Select(ContentOf);
        var variables = hosts.Where(static host => host.Image is not null).SelectMany(static host => host.Environment)
            .ToList();
        var passwords = variables
            .Where(static variable => variable.Key.Contains("pass", StringComparison.OrdinalIgnoreCase))
            .Select(static variable => variable.Value).Union(["", "changeit", "password"]).ToList();
        var texts = hosts.SelectMany(TextsOf).Concat(variables.Select(static variable => variable.Value));
        var own = hosts.SelectMany(FilesOf).Distinct().Select(ContentOf).Concat(texts.Select(Encoding.UTF8.GetBytes));
        var periods = inImages.SelectMany(content => CertificatePeriods.In(content, passwords))
            .Where(period => period.From > first)
            .Union(own.SelectMany(content => CertificatePeriods.In(content, passwords))).ToList();

        var best = periods.Select(static period => NextHour(period.From)).Where(date => date > first).Append(first)
            .Order().MaxBy(date => periods.Count(period => period.From <= date && date < period.To));
        return best == Usual ? null : best;
    }

    private static DateTimeOffset NextHour(DateTimeOffset date) => !ProgramDate.IsPossible(date)
        ? Usual
        : new(((date.UtcTicks / TimeSpan.TicksPerHour) + 1) * TimeSpan.TicksPerHour, TimeSpan.Zero);

    private static DateTimeOffset CreationOf(ContainerImage image) =>
        JsonNode.Parse(image.Configuration) is JsonObject all && all["created"] is JsonValue value
        && value.TryGetValue(out DateTimeOffset date) ? NextHour(date) : Usual;

    private static IEnumerable<string> TextsOf(ProgramOptions host) =>
        host.Mounts.Select(static mount => mount.Text?.Content ?? "")
            .Concat(host.Files.Select(static file => file.Text));

    private static IEnumerable<string> FilesOf(ProgramOptions host)
    {
        if (host.Image is not null)
        {
            return host.Mounts.Where(static mount => mount.Kind == MountKind.Bind)
                .SelectMany(static mount => FilesIn(mount.Source!, MaxDepth));
        }

        // Such a host sees the whole machine, which is too much to search.
        var named = host.Words.Select(word => Path.Combine(host.Folder, word.Split('=')[^1]));
        var near = CertificateFolders.SelectMany(name => FilesIn(Path.Combine(host.Folder, name), name is "" ? 0 : 2));
        return host.BuiltIn is null ? named.Concat(near).Where(HasEnding).Where(File.Exists) : [];
    }

    private static bool HasEnding(string path) => Endings.Contains(Path.GetExtension(path));

    private static string[] FilesIn(string path, int depth)
    {
        if (SandboxFiles.IsKernels(path) || path == "/") return [];
        if (!Directory.Exists(path)) return [path];
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = depth > 0,
            MaxRecursionDepth = depth,
            AttributesToSkip = FileAttributes.ReparsePoint,
        };
        var files = new FileSystemEnumerable<string>(path, static (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = static (ref entry) => !entry.IsDirectory,
            ShouldRecursePredicate = static (ref entry) => !Foreign.Contains(entry.FileName.ToString()),
        };
        return [.. files];
    }

    /// <summary>A file that cannot be read is reported when it is mounted. A named pipe has no length.</summary>
    private static byte[] ContentOf(string path)
    {
        try
        {
            var file = File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path);
            return file is FileInfo { Length: > 0 and <= MaxBytes } ? File.ReadAllBytes(path) : [];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
