namespace Faultline.Jobs;

/// <summary>Finds the tool <c>faultline-farm</c>. It is separate because it contains Orleans, which one machine does not need.</summary>
public static class FarmTool
{
    /// <summary>The sentence for a user who has not installed the tool.</summary>
    public const string Missing =
        "campaigns on many machines need the tool faultline-farm: unpack the archive faultline-extras where you have "
        + "unpacked faultline, or in a checkout, run "
        + "`dotnet pack src/workbench/Faultline.Farm -c Release -o packages`, then "
        + "`dotnet tool install --global Faultline.Farm --source packages`";

    private const string Name = "faultline-farm";

    /// <summary>Finds the tool beside this program, in the output of the same build, or else on the path.</summary>
    /// <returns>The command that starts it.</returns>
    public static IReadOnlyList<string> Command()
    {
        string[] places = [AppContext.BaseDirectory, Path.GetDirectoryName(Environment.ProcessPath)!];
        var file = OperatingSystem.IsWindows() ? Name + ".exe" : Name;
        if (places.Select(place => Path.Combine(place, file)).FirstOrDefault(File.Exists) is { } program) return [program];

        // A build has its programs in bin/PROJECT/CONFIGURATION.
        var folder = Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory);
        string[] configurations = [Path.GetFileName(folder), "release"];
        var built = configurations.Select(one => Path.GetFullPath($"../../Faultline.Farm/{one}/{Name}.dll", folder));
        return built.FirstOrDefault(File.Exists) is { } library ? ["dotnet", library] : [Name];
    }
}
