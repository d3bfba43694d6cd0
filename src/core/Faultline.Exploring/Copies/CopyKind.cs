using System.Collections.Concurrent;
using System.Reflection;

namespace Faultline.Exploring.Copies;

/// <summary>The way in which objects of a type are copied.</summary>
internal sealed class CopyKind
{
    private static readonly ConcurrentDictionary<Type, CopyKind> Known = new();

    private static readonly Func<object, object> Duplicate = typeof(object)
        .GetMethod("MemberwiseClone", BindingFlags.Instance | BindingFlags.NonPublic)!.CreateDelegate<Func<object, object>>();

    private CopyKind(Type type)
    {
        IsShared = Immutability.Of(type);
        if (IsShared) return;
        const BindingFlags inherited = BindingFlags.Instance | BindingFlags.NonPublic;
        if (typeof(Task).IsAssignableFrom(type) || type.GetMethod("Finalize", inherited, [])?.DeclaringType != typeof(object))
        {
            Objection = $"there cannot be two of the same {type.Name}";
            return;
        }

        Fix = FieldFix.For(type);
        HasHashedKeys = HashedKeys.MayChangeIn(type);
    }

    /// <summary>Whether the copy refers to the original.</summary>
    public bool IsShared { get; }

    /// <summary>The reason why there cannot be a copy; null if there can.</summary>
    public string? Objection { get; }

    /// <summary>Makes the fields of a copy refer to copies; null if there are no references.</summary>
    public Action<object, GraphCopy>? Fix { get; }

    /// <summary>Whether it is a dictionary or set that finds its copied keys only after it is filled again.</summary>
    public bool HasHashedKeys { get; }

    public static CopyKind Of(Type type) => Known.GetOrAdd(type, static type => new CopyKind(type));

    public static object Clone(object original) => Duplicate(original);
}
