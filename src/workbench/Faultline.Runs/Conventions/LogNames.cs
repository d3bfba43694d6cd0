using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which tables, keys and routes are logs, feeds or sessions.</summary>
internal static partial class LogNames
{
    /// <summary><c>audit_events</c> and <c>django_session</c> are. <c>catalogs</c> is not.</summary>
    public static bool Includes(string name) => Name.IsMatch(name);

    /// <summary>Gets whether a route may have a server's figures about itself, such as its recent errors.</summary>
    public static bool IsOfStatistics(string name) =>
        Nouns.WordsOf(name).Any(static word => word is "statistic" or "stat" or "metric" or "diagnostic");

    /// <summary>
    /// Gets whether a table says how starts have gone, as <c>schema_migrations</c> does. A start that is tried again
    /// leaves more rows there.
    /// </summary>
    public static bool IsOfMigrations(string table) => Nouns.WordsOf(table)
        .Any(static word => word is "migration" or "version" or "lock" or "log" or "history" or "audit");

    [GeneratedRegex(@"(?i)sess(ion|:)|audit|histor|activit|revision|recent|(\b|_)log(s|ging)?(\b|_)")]
    private static partial Regex Name { get; }
}
