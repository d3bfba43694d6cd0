using Faultline.Programs;

namespace Faultline.Testing.Databases;

/// <summary>Starts a server that is installed on this machine, with its data in its host's own <c>/tmp</c>, which begins empty.</summary>
internal static class InstalledServer
{
    /// <summary>Where packages put servers. These folders are not on the path of every user.</summary>
    private const string ServerFolders = "/usr/local/sbin:/usr/sbin";

    /// <summary>Describes the start of a server.</summary>
    /// <param name="name">The name of its program, and of its Debian package.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <exception cref="InvalidOperationException">It is not installed.</exception>
    public static ProgramOptions Named(string name, IReadOnlyList<string> arguments)
    {
        var program = $"{ProgramOptions.ShellVariables.GetValueOrDefault("PATH")}:{ServerFolders}"
            .Split(':', StringSplitOptions.RemoveEmptyEntries).Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists)
            ?? throw new InvalidOperationException($"{name} is not installed: run `apt-get install {name}`, or add its folder to PATH");

        // A program that started in /tmp would see the leftovers of this machine there.
        return new ProgramOptions("/bin/sh") { Arguments = ["-c", """cd /tmp && exec "$0" "$@" """, program, .. arguments] };
    }
}
