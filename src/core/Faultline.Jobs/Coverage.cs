using System.Collections;
using System.Numerics;

namespace Faultline.Jobs;

/// <summary>The behavior that lessons have reached, by the same rules as in a search on one machine.</summary>
public sealed class Coverage
{
    private const int Features = 1 << 16;
    private const int Magnitudes = 8;

    /// <summary>One thing that never happened before, or several that happened more often than before.</summary>
    private const int MinGain = 4;

    private readonly BitArray _features = new(Features);
    private readonly BitArray _marks = new(Features * Magnitudes);

    /// <summary>The number of distinct behaviors.</summary>
    public int Behaviors { get; private set; }

    /// <summary>Encodes a feature of a run with the magnitude of its count.</summary>
    /// <param name="met">The feature, below 65,536, and its count.</param>
    /// <returns>The mark.</returns>
    public static int Mark((int Feature, int Count) met) =>
        (met.Feature * Magnitudes) + Math.Min(Magnitudes - 1, BitOperations.Log2((uint)met.Count) / 2);

    /// <summary>Removes the known marks from a lesson.</summary>
    /// <param name="lesson">The lesson.</param>
    /// <returns>The lesson with its new marks; null if they are too few to keep it.</returns>
    public Lesson? News(Lesson lesson)
    {
        int[] marks = [.. lesson.Marks.Where(mark => !_marks[mark])];
        return marks.Sum(mark => _features[mark / Magnitudes] ? 1 : MinGain) < MinGain ? null : lesson with { Marks = marks };
    }

    /// <summary>Records the marks of a lesson.</summary>
    /// <param name="lesson">The lesson.</param>
    public void Add(Lesson lesson)
    {
        foreach (var mark in lesson.Marks)
        {
            if (!_features[mark / Magnitudes]) Behaviors++;
            _features[mark / Magnitudes] = _marks[mark] = true;
        }
    }
}
