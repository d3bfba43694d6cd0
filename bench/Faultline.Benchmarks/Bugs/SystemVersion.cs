using System.ComponentModel;
using Faultline.Benchmarks.Measuring;

namespace Faultline.Benchmarks.Bugs;

/// <summary>One version of an installed system.</summary>
/// <param name="System">The name of the system.</param>
/// <param name="Number">The version.</param>
/// <param name="Debian">Its program if it is a version of Debian; null if it comes from conda-forge.</param>
/// <param name="Release">The release of Debian that has it; null for Debian 12.</param>
internal sealed record SystemVersion(string System, string Number, string? Debian = null, string? Release = null)
{
    /// <summary>The scenarios of the bugs name their programs in this folder.</summary>
    private const string Folder = "/opt/faultline-bugs";

    public override string ToString() => $"{System} {Number}";

    /// <summary>Installs it if it is missing, and returns its program.</summary>
    /// <exception cref="InvalidOperationException">It cannot be installed.</exception>
    public string Install()
    {
        var (package, name) = System switch
        {
            "postgres" => ("postgresql", "postgres"),
            "redis" => ("redis-server", "redis-server"),
            "nats" => ("nats-server", "nats-server"),
            _ => (System, System),
        };
        var folder = $"{Folder}/{package}-{Number}";
        var program = Debian is null ? $"{folder}/bin/{name}" : Release is null ? Debian : folder + Debian;
        var ofDebian = System == "etcd" ? "etcd-server" : package;
        try
        {
            if (!File.Exists(program) && Debian is null)
                Build.Run("/", "micromamba", "create", "-y", "-p", folder, "-c", "conda-forge", $"{package}={Number}");
            else if (!File.Exists(program) && Release is null)
                Build.Run("/", "apt-get", "install", "-y", ofDebian);
            else if (!File.Exists(program))
                Build.Run("/", Script(), Release!, folder, ofDebian);
            return Build.Run("/", program, "--version").Contains(Number, StringComparison.Ordinal)
                ? program
                : throw new InvalidOperationException($"{program} is not version {Number}");
        }
        catch (Win32Exception error)
        {
            throw new InvalidOperationException(error.Message, error);
        }
    }

    private static string Script() =>
        Build.Repository + "/bench/debian-packages";
}
