namespace Faultline.Exploring.Copies;

/// <summary>Copies objects with everything that they refer to, so that a run can continue from the copy as from the original.</summary>
/// <remarks>
/// Immutable objects are not copied: texts, messages, operations, and objects whose fields are all read-only. Dictionaries and sets with
/// keys that are hashed by identity are filled again, because a copied key has another hash.
/// </remarks>
public sealed class GraphCopy
{
    private readonly Dictionary<object, object> _copies = new(ReferenceEqualityComparer.Instance);
    private readonly Queue<(object Copy, Action<object, GraphCopy> Fix)> _open = new();
    private readonly List<object> _hashed = [];
    private Func<object, object?>? _substitute;

    /// <summary>The number of objects so far.</summary>
    public int Count => _copies.Count;

    /// <summary>Copies an object with everything that it refers to, apart from some things.</summary>
    /// <param name="original">The object.</param>
    /// <param name="substitute">Gets what the copy refers to instead of an object; null to copy that.</param>
    /// <returns>The copy, and all objects that were made or substituted for it.</returns>
    /// <exception cref="NotSupportedException">It refers to something of which there cannot be two.</exception>
    public static (object Copy, IReadOnlyCollection<object> Parts) Of(object original, Func<object, object?> substitute)
    {
        var graph = new GraphCopy { _substitute = substitute };
        return (graph.Copy(original), graph._copies.Values);
    }

    /// <summary>Begins another copy, which shares nothing with the last one.</summary>
    public void Clear() => _copies.Clear();

    /// <summary>Lets the copy refer to an original that never changes.</summary>
    /// <param name="constant">The object.</param>
    public void Share(object constant) => _copies.Add(constant, constant);

    /// <summary>Replaces an object in the copy by another one, with copies of everything that it refers to.</summary>
    /// <param name="original">The object that is not copied.</param>
    /// <param name="replacement">The object that the copy refers to instead. Its own fields will refer to copies.</param>
    public void Replace(object original, object replacement)
    {
        ArgumentNullException.ThrowIfNull(replacement);
        _copies.Add(original, replacement);
        if (FieldFix.For(replacement.GetType()) is { } fix) _open.Enqueue((replacement, fix));
    }

    /// <summary>Copies an object with everything that it refers to.</summary>
    /// <typeparam name="T">The type of the object.</typeparam>
    /// <param name="original">The object.</param>
    /// <returns>The copy.</returns>
    /// <exception cref="NotSupportedException">It refers to something of which there cannot be two, such as a thread.</exception>
    public T Copy<T>(T original) where T : class
    {
        var copy = Map(original);
        while (_open.TryDequeue(out var open)) open.Fix(open.Copy, this);
        foreach (var collection in _hashed) HashedKeys.Refill(collection);
        _hashed.Clear();
        return (T)copy!;
    }

    /// <summary>The copy of an object. Its fields may still refer to originals.</summary>
    internal object? Map(object? original)
    {
        if (original is null or string) return original;
        var kind = CopyKind.Of(original.GetType());
        if (kind.IsShared || original is HistoryEntry { HasEnded: true }) return original;
        if (_copies.TryGetValue(original, out var known)) return known;
        if (_substitute?.Invoke(original) is { } other) return _copies[original] = other;
        if (kind.Objection is { } objection) throw new NotSupportedException(objection);
        var copy = CopyKind.Clone(original);
        _copies.Add(original, copy);
        if (kind.Fix is { } fix) _open.Enqueue((copy, fix));
        if (kind.HasHashedKeys) _hashed.Add(copy);
        return copy;
    }
}
