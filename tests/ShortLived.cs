using System.Runtime.CompilerServices;

namespace Faultline.Tests;

internal static class ShortLived
{
    /// <summary>
    /// Processes that a test starts inherit this: a short simulation takes a quarter less processor time without profiles, and a seventh
    /// less if .NET optimizes methods as late as it does by default (see eng/Tiering.props). The numbers are hexadecimal.
    /// </summary>
    [ModuleInitializer]
    internal static void Inherit()
    {
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", "64");
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "1e");

        // Only the tests of the walk pay for a browser.
        Environment.SetEnvironmentVariable("FAULTLINE_BROWSER", "none");
    }
}
