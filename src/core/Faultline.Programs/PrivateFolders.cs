using Faultline.Programs.Sandboxes;

namespace Faultline.Programs;

/// <summary>The folders of this machine that are empty for a stranger's programs. Paths are without links.</summary>
/// <param name="Hidden">The folders. None is in another.</param>
/// <param name="Shown">What programs need in them nevertheless, such as Faultline's own scripts.</param>
internal sealed record PrivateFolders(string[] Hidden, string[] Shown)
{
    /// <summary>Where users have their files, also one who has become root with <c>sudo</c>.</summary>
    private static readonly string[] Usual = ["/home", "/root", "/run/user"];

    /// <summary>Accounts of the system have these as their homes.</summary>
    private static readonly string[] Shared = ["/", "/tmp", "/bin", "/sbin", "/usr/bin", "/usr/sbin", "/dev"];

    public static PrivateFolders None { get; } = new([], []);

    /// <summary>Gets the home directories of this machine.</summary>
    /// <param name="needed">The folders that stay visible.</param>
    public static PrivateFolders Homes(params string[] needed)
    {
        var own = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        string[] all =
            [.. Usual.Append(own).Append(HomeOfAccount()).Where(Directory.Exists).Select(Real).Except(Shared)];
        string[] hidden = [.. all.Where(one => !all.Any(other => other != one && SandboxFiles.IsIn(one, other)))];
        return new(hidden, [.. needed.Where(Directory.Exists).Select(Real).Where(new PrivateFolders(hidden, []).Has)]);

        static string Real(string? path) => FileView.WithoutLinks(path!);
    }

    /// <summary>Gets whether a path of this machine leads into one of the hidden folders.</summary>
    public bool Has(string path) =>
        FileView.WithoutLinks(path) is var real && Array.Exists(Hidden, folder => SandboxFiles.IsIn(real, folder));

    /// <summary><c>HOME</c> can name another one.</summary>
    private static string? HomeOfAccount() => !File.Exists("/etc/passwd") ? null : File.ReadLines("/etc/passwd")
        .Select(static line => line.Split(':'))
        .FirstOrDefault(static entry => entry.Length > 5 && entry[2] == $"{RecordedPlace.Present.User}")?[5];
}
