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
            var inFunction = other.Skip(shared).Take(MaxDepth)
                .Where(one => one.File == frame.File && one.Function == frame.Function);
            if (inFunction.Any() && !other.Any(one => IsSame(one, frame))) return index;
        }

        return shared;
    }

    private static bool IsSame(SourceLine first, SourceLine second) =>
        (first.File, first.Line) == (second.File, second.Line);
}
