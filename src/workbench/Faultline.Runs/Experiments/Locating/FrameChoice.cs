namespace Faultline.Workbench.Experiments.Locating;

/// <summary>Chooses the frame that says most. The innermost one is often a helper that all calls go through.</summary>
internal static class FrameChoice
{
    /// <summary>Further out, two stacks part in a router or a middleware.</summary>
    private const int MaxDepth = 6;

    /// <summary>Gets the index of that frame.</summary>
    /// <param name="stack">The application's frames of a call, the innermost first.</param>
    /// <param name="other">Those of another call of the same request; none if they are unknown.</param>
    public static int Of(IReadOnlyList<SourceLine> stack, IReadOnlyList<SourceLine> other)
    {
        var shared = stack.Zip(other).TakeWhile(static pair => IsSame(pair.First, pair.Second)).Count();
        if (shared == stack.Count) return 0;

        // The function that makes both calls, at two lines.
        for (var index = Math.Min(stack.Count, shared + MaxDepth) - 1; index >= shared; index--)
        {
            var frame = stack[index];
            var others = Enumerable.Range(shared, Math.Min(MaxDepth, other.Count - shared));
            var isInBoth = others.Any(place => IsSameFunction(stack, index, other, place));
            if (isInBoth && !other.Any(one => IsSame(one, frame))) return index;
        }

        return shared;
    }

    /// <summary>A file has many functions without a name, so those must have the same caller too.</summary>
    private static bool IsSameFunction(
        IReadOnlyList<SourceLine> stack, int index, IReadOnlyList<SourceLine> other, int place)
    {
        var (first, second) = (stack[index], other[place]);
        if ((first.File, first.Function) != (second.File, second.Function)) return false;
        return first.Function is not ""
            || $"{stack.ElementAtOrDefault(index + 1)}" == $"{other.ElementAtOrDefault(place + 1)}";
    }

    private static bool IsSame(SourceLine first, SourceLine second) =>
        (first.File, first.Line) == (second.File, second.Line);
}
