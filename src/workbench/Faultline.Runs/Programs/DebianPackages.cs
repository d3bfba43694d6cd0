namespace Faultline.Workbench.Programs;

/// <summary>Reads from dpkg's database to which packages files belong.</summary>
internal static class DebianPackages
{
    private const string Database = "/var/lib/dpkg";

    /// <summary>Gets the name and version of the package of each file that has one.</summary>
    public static Dictionary<string, string> Of(IEnumerable<string> paths)
    {
        var found = new Dictionary<string, string>();
        if (!File.Exists(Database + "/status")) return found;

        // Packages list /bin/sh where the kernel says /usr/bin/sh, and folders belong to many.
        var wanted = paths.Where(File.Exists).ToLookup(WithoutUsr);
        var versions = Versions();
        foreach (var list in Directory.EnumerateFiles(Database + "/info", "*.list").Order(StringComparer.Ordinal))
        {
            var name = Path.GetFileNameWithoutExtension(list).Split(':')[0];
            foreach (var path in File.ReadLines(list).SelectMany(line => wanted[WithoutUsr(line)]))
                found.TryAdd(path, $"{name} {versions.GetValueOrDefault(name)}");
        }

        return found;
    }

    private static string WithoutUsr(string path) =>
        path.StartsWith("/usr/", StringComparison.Ordinal) ? path[4..] : path;

    private static Dictionary<string, string> Versions()
    {
        var (versions, name) = (new Dictionary<string, string>(), "");
        foreach (var entry in File.ReadLines(Database + "/status").Select(static line => line.Split(": ", 2)))
        {
            if (entry is ["Package", var package]) name = package;
            else if (entry is ["Version", var version]) versions[name] = version;
        }

        return versions;
    }
}
