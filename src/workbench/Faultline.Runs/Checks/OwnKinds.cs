using Faultline.Model.Operations;

namespace Faultline.Workbench.Checks;

/// <summary>The kinds of operation that the users of a program's own system ask for: its workload shows them.</summary>
internal sealed class OwnKinds(SystemDefinition system)
{
    /// <summary>A kind that is rarer than one in a thousand may be missed; <c>--model</c> names the system then.</summary>
    private const int Drawn = 10_000;

    private readonly Lazy<HashSet<Type>> _kinds = new(() =>
    {
        var workload = system.CreateWorkload(Cluster.Create(system.DefaultNodes, 1, new SystemOptions(system.Options)));
        var random = Prng.Stream(1, "kinds of operation");
        return [.. Enumerable.Range(0, Drawn).Select(_ => workload.NextOperation(0, random).GetType())];
    });

    public bool Has(Operation operation) => _kinds.Value.Contains(operation.GetType());
}
