using System.Reflection;
using System.Text.Json.Serialization.Metadata;
using Faultline.Internet;
using Faultline.Model.Operations;
using Faultline.Systems;

namespace Faultline.Workbench.Files;

/// <summary>Finds the operations that a system brings along, so that its files can hold them.</summary>
internal static class OwnOperations
{
    private static readonly HashSet<Assembly> Known =
        [typeof(Operation).Assembly, typeof(SystemCatalog).Assembly, typeof(InternetCatalog).Assembly];

    /// <summary>Makes the operations and results in the assembly of a system known to JSON.</summary>
    public static void Include(SystemDefinition system)
    {
        lock (Known)
        {
            var assembly = system.GetType().Assembly;
            if (system is Programs.ProgramSystem || Known.Contains(assembly)) return;
            OperationTypes.Add(
                assembly.GetTypes().Where(static type => !type.IsAbstract
                    && (type.IsSubclassOf(typeof(Operation)) || type.IsSubclassOf(typeof(OperationResult)))),
                new DefaultJsonTypeInfoResolver());
            Known.Add(assembly);
        }
    }
}
