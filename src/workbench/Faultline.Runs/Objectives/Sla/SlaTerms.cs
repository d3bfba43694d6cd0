using System.Globalization;
using Faultline.Workbench.Objectives.OpenSlo;

namespace Faultline.Workbench.Objectives.Sla;

/// <summary>A service level agreement (SLA): the credit for users when an objective is missed.</summary>
public sealed record SlaTerms
{
    /// <summary>The form of a credit, for error messages.</summary>
    public const string CreditForm = "a share of good operations and a credit, such as 99.9%=10%";

    /// <summary>The form of an exclusion, for error messages.</summary>
    public const string ExclusionForm = "two times, such as 2026-01-10T02:00Z..2026-01-10T04:00Z";

    /// <summary>The credits, the lowest share first. Default: none.</summary>
    public IReadOnlyList<SlaCredit> Credits { get; private init; } = [];

    /// <summary>Times that do not count, such as announced maintenance. Default: none.</summary>
    public IReadOnlyList<(DateTimeOffset Start, DateTimeOffset End)> Exclusions { get; private init; } = [];

    /// <summary>The time zone of the months. Default: UTC.</summary>
    public TimeZoneInfo Zone { get; private init; } = TimeZoneInfo.Utc;

    /// <summary>Reads the terms.</summary>
    /// <param name="credits">The credits, such as <c>99.9%=10%</c>: below 99.9%, users get a tenth of their payments back.</param>
    /// <param name="exclusions">Such as <c>2026-01-10T02:00Z..2026-01-10T04:00Z</c>.</param>
    /// <param name="zone">The name of a time zone; null for UTC.</param>
    /// <returns>The terms.</returns>
    /// <exception cref="BadInputException">One of them is none; the message names it.</exception>
    public static SlaTerms Parse(IReadOnlyList<string> credits, IReadOnlyList<string> exclusions, string? zone)
    {
        ArgumentNullException.ThrowIfNull(credits);
        ArgumentNullException.ThrowIfNull(exclusions);
        var found = TimeZoneInfo.Utc;
        if (zone is not null && !OpenSloTime.TryZone(zone, out found))
            throw new BadInputException($"--zone cannot be \"{zone}\": write the name of a time zone, such as Europe/Berlin");
        return new SlaTerms
        {
            Credits = [.. credits.Select(Credit).OrderBy(static credit => credit.Below)],
            Exclusions = [.. exclusions.Select(Exclusion)],
            Zone = found,
        };
    }

    /// <summary>Whether a moment does not count.</summary>
    internal bool IsExcluded(DateTimeOffset moment)
    {
        foreach (var (start, end) in Exclusions)
            if (moment >= start && moment < end)
                return true;
        return false;
    }

    private static SlaCredit Credit(string text)
    {
        var parts = text.Split('=');
        return parts.Length == 2 && TryShare(parts[0], out var below) && TryShare(parts[1], out var credit) && below is > 0 and < 1
            ? new SlaCredit(below, credit)
            : throw new BadInputException($"--credit cannot be \"{text}\": write {CreditForm}");
    }

    private static (DateTimeOffset Start, DateTimeOffset End) Exclusion(string text)
    {
        var parts = text.Split("..");
        return parts.Length == 2 && TryDate(parts[0], out var start) && TryDate(parts[1], out var end) && end > start
            ? (start, end)
            : throw new BadInputException($"--exclude cannot be \"{text}\": write {ExclusionForm}");
    }

    /// <summary>Reads a time with or without its offset from UTC.</summary>
    /// <param name="text">Such as <c>2026-01-01T00:00Z</c>.</param>
    /// <param name="date">The time, when the text is one.</param>
    /// <returns>Whether it is.</returns>
    public static bool TryDate(string text, out DateTimeOffset date) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out date);

    private static bool TryShare(string text, out decimal share)
    {
        var isNumber = decimal.TryParse(text.TrimEnd('%'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out share);
        share /= 100;
        return isNumber && text.EndsWith('%') && share is >= 0 and <= 1;
    }
}

/// <summary>The credit for users below a share of good operations.</summary>
/// <param name="Below">If the share of good operations in a month is below this, 0 to 1.</param>
/// <param name="Credit">The share of the payments, 0 to 1.</param>
public sealed record SlaCredit(decimal Below, decimal Credit);
