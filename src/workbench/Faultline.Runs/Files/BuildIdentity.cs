using System.Globalization;
using System.Reflection;
using Faultline.Workbench.Engines;

namespace Faultline.Workbench.Files;

/// <summary>Identifies the build. Only the same build repeats a run exactly, so every run records it.</summary>
public static class BuildIdentity
{
    /// <summary>This assembly and all of Faultline's that it uses, directly or not, ordered by name.</summary>
    internal static readonly Assembly[] Deciding = WithReferences(typeof(BuildIdentity).Assembly);

    /// <summary>
    /// The version, with a digest of the code that determines runs of built-in systems. Builds of the same source with the same settings
    /// have the same identity.
    /// </summary>
    public static string Current { get; } = Describe(Deciding);

    /// <summary>Gets the identity for runs of any system, including the system's own assembly.</summary>
    /// <param name="system">The system.</param>
    /// <returns>The version and digest.</returns>
    public static string Of(SystemDefinition system)
    {
        ArgumentNullException.ThrowIfNull(system);
        return RunEngine.Of(system).Build;
    }

    /// <summary>Gets the identity for runs of a system in an assembly.</summary>
    internal static string With(Assembly own) => Deciding.Contains(own) ? Current : Describe([.. Deciding, own]);

    private static Assembly[] WithReferences(Assembly root)
    {
        List<Assembly> found = [root];
        for (var next = 0; next < found.Count; next++)
        {
            found.AddRange([.. found[next].GetReferencedAssemblies()
                .Where(static name => name.FullName.StartsWith("Faultline.", StringComparison.Ordinal))
                .Select(Assembly.Load).Except(found)]);
        }

        return [.. found.OrderBy(static assembly => assembly.FullName, StringComparer.Ordinal)];
    }

    private static string Describe(Assembly[] deciding)
    {
        // The compiler makes a module's id from its content, since builds are deterministic.
        var digest = StableHash.Start;
        foreach (var assembly in deciding)
            digest = StableHash.Mix(digest, StableHash.Of(assembly.ManifestModule.ModuleVersionId.ToString()));
        var version = typeof(BuildIdentity).Assembly.GetName().Version!.ToString(3);
        return string.Create(CultureInfo.InvariantCulture, $"{version}+{digest:x16}");
    }
}
