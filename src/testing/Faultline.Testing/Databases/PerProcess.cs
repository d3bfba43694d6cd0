using System.Reflection;
using Faultline.Testing.Files;
namespace Faultline.Testing.Databases;

/// <summary>
/// Compares connection strings in the static tables where clients of databases keep their pools. The hash codes differ between simulated
/// processes, so that each process finds only its own pools.
/// </summary>
internal sealed class PerProcess : IEqualityComparer<string>
{
    private const BindingFlags Fields = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public;

    public bool Equals(string? x, string? y) => x == y;

    public int GetHashCode(string obj) =>
        unchecked((int)StableHash.Mix(StableHash.Of(obj), (ulong)(ProcessFiles.Current()?.Number ?? 0)));

    /// <summary>Empties a table, if there is one, and makes it one that compares in this way. References to it stay valid.</summary>
    public static void Reset(object? table)
    {
        if (table is not null) Copy(Activator.CreateInstance(table.GetType(), new PerProcess())!, table);
    }

    /// <summary>Gives an object the state of another one of its type.</summary>
    public static void Copy(object from, object to)
    {
        foreach (var field in to.GetType().GetFields(Fields)) field.SetValue(to, field.GetValue(from));
    }
}
