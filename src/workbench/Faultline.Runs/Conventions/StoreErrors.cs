using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Why a database has refused a call.</summary>
internal enum StoreError
{
    Unknown,
    Deadlock,
    Duplicate,

    /// <summary>The database has given up one of two transactions, and expects it to be tried again.</summary>
    Conflict,

    /// <summary>SQLite does not let a transaction write.</summary>
    Busy,
}

/// <summary>Recognizes the errors of databases in a line of a log. They only choose a likely fix.</summary>
internal static partial class StoreErrors
{
    public static StoreError In(string line)
    {
        var match = Words.Match(line);
        return Enum.GetValues<StoreError>().FirstOrDefault(error => match.Groups[$"{error}"].Success);
    }

    [GeneratedRegex("(?i)(?<Deadlock>deadlock)|(?<Duplicate>duplicate (key|entry)|unique.?(constraint|violation))"
        + "|(?<Conflict>could not serialize|write ?conflict)|(?<Busy>database is locked|SQLITE_BUSY)")]
    private static partial Regex Words { get; }
}
