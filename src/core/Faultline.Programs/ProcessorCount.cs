using System.Globalization;

namespace Faultline.Programs;

/// <summary>
/// How many processors the programs of a host believe to have. One thread runs at a time in any case.
/// </summary>
public sealed record ProcessorCount
{
    /// <summary>The most processors that a host can have.</summary>
    public const int Limit = 64;

    /// <summary>What <see cref="TryParse"/> accepts, for messages.</summary>
    public const string Form = "a number from 1 to 64, or a range such as 1..8";

    /// <summary>Creates a range from which the seed draws the number for each host.</summary>
    /// <param name="min">The lowest number, from 1.</param>
    /// <param name="max">The highest number, from <paramref name="min"/> to <see cref="Limit"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside these bounds.</exception>
    public ProcessorCount(int min, int max)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(min, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(max, min);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(max, Limit);
        (Min, Max) = (min, max);
    }

    /// <summary>Creates a fixed number.</summary>
    /// <param name="count">The number, from 1 to <see cref="Limit"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is outside these bounds.</exception>
    public ProcessorCount(int count)
        : this(count, count)
    {
    }

    /// <summary>Gets one processor, with which runtimes hardly spin and runs are fastest.</summary>
    public static ProcessorCount One { get; } = new(1);

    /// <summary>Gets the lowest number.</summary>
    public int Min { get; }

    /// <summary>Gets the highest number.</summary>
    public int Max { get; }

    /// <summary>Reads a number such as <c>4</c>, or a range such as <c>1..8</c>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="count">The result; <see cref="One"/> if the text is invalid.</param>
    /// <returns>Whether the text is valid.</returns>
    public static bool TryParse(string text, out ProcessorCount count)
    {
        ArgumentNullException.ThrowIfNull(text);
        var ends = Array.ConvertAll(text.Split("..", 2), static end =>
            int.TryParse(end, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0);
        var isValid = ends[0] >= 1 && ends[^1] >= ends[0] && ends[^1] <= Limit;
        count = isValid ? new ProcessorCount(ends[0], ends[^1]) : One;
        return isValid;
    }
}
