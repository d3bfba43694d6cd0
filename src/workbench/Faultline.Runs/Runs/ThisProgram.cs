namespace Faultline.Workbench.Runs;

/// <summary>The command that starts this program. Reports use it in the commands that repeat a run.</summary>
public static class ThisProgram
{
    /// <summary>The program part of a command, before <c>run</c> for example. Default: <c>faultline</c>.</summary>
    public static string Command { get; set; } = "faultline";
}
