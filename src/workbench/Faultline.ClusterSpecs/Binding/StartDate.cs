using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Workbench.Binding;

/// <summary>Chooses the date on which the containers of a project find their images and certificates valid.</summary>
/// <remarks>It follows from those files alone, so a seed gives the same run tomorrow.</remarks>
internal static class StartDate
{
    private const int MaxBytes = 1 << 20;

    private static readonly DateTimeOffset Usual = ProgramDate.Usual;
    private static readonly string[] Endings = [".pem", ".crt", ".cer", ".cert"];

    private static readonly EnumerationOptions Near =
        new() { RecurseSubdirectories = true, MaxRecursionDepth = 4, AttributesToSkip = FileAttributes.None };

    /// <summary>Gets the first full hour after all images were built at which most certificates are valid.</summary>
    /// <returns>The date; null for the usual one.</returns>
    public static DateTimeOffset? Of(IReadOnlyList<ProgramOptions> hosts)
    {
        var first = hosts.SelectMany(static host => host.WithOthers).Select(static one => one.Image?.Configuration)
            .OfType<string>().Distinct().Select(CreationOf).Append(Usual).Max();
        var mounts = hosts.SelectMany(static host => host.Mounts).Distinct().ToList();
        var periods = mounts.Where(static mount => mount.Kind == MountKind.Bind).SelectMany(FilesIn).Distinct()
            .Select(TextOf).Concat(mounts.Select(static mount => mount.Text?.Content ?? ""))
            .Concat(hosts.Where(static host => host.Image is not null).SelectMany(static one => one.Environment.Values))
            .SelectMany(PeriodsIn).Distinct().ToList();
        var best = periods.Select(static period => NextHour(period.From)).Where(date => date > first).Append(first)
            .Order().MaxBy(date => periods.Count(period => period.From <= date && date < period.To));
        return best == Usual ? null : best;
    }

    private static DateTimeOffset NextHour(DateTimeOffset date) => !ProgramDate.IsPossible(date)
        ? Usual
        : new(((date.UtcTicks / TimeSpan.TicksPerHour) + 1) * TimeSpan.TicksPerHour, TimeSpan.Zero);

    private static DateTimeOffset CreationOf(string configuration) =>
        JsonNode.Parse(configuration) is JsonObject all && all["created"] is JsonValue value
        && value.TryGetValue(out DateTimeOffset date) ? NextHour(date) : Usual;

    private static IEnumerable<string> FilesIn(Mount mount) => !Directory.Exists(mount.Source) ? [mount.Source!]
        : Directory.EnumerateFiles(mount.Source, "*", Near).Where(path => Endings.Contains(Path.GetExtension(path))
            && !path[mount.Source.Length..].Contains("/faultline-out/", StringComparison.Ordinal));

    /// <summary>A file that cannot be read is reported when it is mounted. A named pipe has no length.</summary>
    private static string TextOf(string path)
    {
        try
        {
            var file = File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path);
            return file is FileInfo { Length: > 0 and <= MaxBytes } ? File.ReadAllText(path) : "";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private static List<(DateTimeOffset From, DateTimeOffset To)> PeriodsIn(string text)
    {
        var periods = new List<(DateTimeOffset, DateTimeOffset)>();
        for (var rest = text.AsSpan(); PemEncoding.TryFind(rest, out var part); rest = rest[part.Location.End..])
        {
            if (rest[part.Label] is not "CERTIFICATE") continue;
            try
            {
                using var one = X509Certificate2.CreateFromPem(rest[part.Location]);
                periods.Add((one.NotBefore.ToUniversalTime(), one.NotAfter.ToUniversalTime()));
            }
            catch (CryptographicException)
            {
                // A damaged certificate is valid on no date.
            }
        }

        return periods;
    }
}
