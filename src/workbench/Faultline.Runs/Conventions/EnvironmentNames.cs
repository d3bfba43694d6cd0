using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which environment of an editor is meant for a project on the user's machine.</summary>
internal static partial class EnvironmentNames
{
    /// <summary><c>dev</c> and <c>local-docker</c> are. <c>prod</c> is not.</summary>
    public static bool IsLocal(string name) => Local.IsMatch(name);

    [GeneratedRegex("(?i)local|docker|^dev|^test")]
    private static partial Regex Local { get; }
}
