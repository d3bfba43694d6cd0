using System.Runtime.InteropServices;

namespace Faultline.Farm.Working;

/// <summary>Starts a sent program on the .NET runtime of this worker.</summary>
internal static class DotnetHost
{
    /// <summary>The installation of .NET, which is three folders above shared/Microsoft.NETCore.App/VERSION.</summary>
    private static readonly string Root = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());

    /// <summary>Gets the command that does what <c>dotnet</c> does with some arguments.</summary>
    /// <param name="arguments">The arguments of <c>dotnet</c>.</param>
    /// <param name="folder">The folder of the job.</param>
    public static string[] Command(IReadOnlyList<string> arguments, string folder)
    {
        var dotnet = Path.Combine(Root, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");
        if (File.Exists(dotnet)) return [dotnet, .. arguments];

        // The release archive has a runtime, but not that command, and only that command knows the options of `exec`.
        if (arguments[0] == "exec") return ["dotnet", .. arguments];

        // The launcher of this tool runs the assembly that has its name and lies beside it, and follows a link.
        var own = Environment.ProcessPath!;
        var launcher = Path.Combine(folder, Path.GetFileName(own));
        File.Copy(own, launcher, overwrite: true);
        File.Delete(launcher + ".dll");
        File.CreateSymbolicLink(launcher + ".dll", Path.GetFullPath(arguments[0], folder));
        return ["env", $"DOTNET_ROOT={Root}", launcher, .. arguments.Skip(1)];
    }
}
