using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.GraphQl;

/// <summary>Chooses the fields that a GraphQL request asks for.</summary>
/// <remarks>
/// One object comes with the objects that it refers to, and a list only with its own values. A type without an id, such
/// as a page or a payload, only wraps its content. So a cyclic schema gives a short text.
/// </remarks>
internal sealed class Selections(GraphTypes types)
{
    private const int MaxDepth = 5, MaxFields = 200, MaxScalars = 40, MaxNestedScalars = 12;
    private const int MaxNested = 14, MaxErrors = 10;

    private const string TypeName = "__typename";

    private readonly HashSet<string> _avoided = [];
    private int _left;

    private enum Detail
    {
        /// <summary>The first values of an object to which another refers.</summary>
        Brief,

        /// <summary>All values.</summary>
        Flat,

        /// <summary>All values, and the objects to which it refers.</summary>
        Deep,
    }

    /// <summary>Gets the selection for a field of the root; empty if it is a scalar.</summary>
    public string Of(GraphField root, bool isQuery)
    {
        _left = MaxFields;
        return Of(types[root.TypeName], isQuery && root.Type.StartsWith('[') ? Detail.Flat : Detail.Deep, depth: 0);
    }

    /// <summary>Leaves the fields of a name out from now on.</summary>
    /// <returns>False if they were left out already, or are needed.</returns>
    public bool Avoid(string name) => name != "id" && _avoided.Count < MaxFields && _avoided.Add(name);

    private bool IsLeaf(GraphField output) => types[output.TypeName].Kind is GraphKind.Scalar or GraphKind.Enum;

    private string Of(GraphType type, Detail detail, int depth)
    {
        if (type.Kind is GraphKind.Scalar or GraphKind.Enum) return "";
        List<string> parts = [TypeName, .. FieldsOf(type, detail, depth)];
        if (type.Kind == GraphKind.Abstract && detail != Detail.Brief) parts.AddRange(FragmentsOf(type, detail, depth));
        return $"{{ {string.Join(' ', parts)} }}";
    }

    /// <summary>Two fragments must not have one name with two types, so only the first result is asked for.</summary>
    private IEnumerable<string> FragmentsOf(GraphType type, Detail detail, int depth)
    {
        var members = type.Members.Select(name => types[name]).ToLookup(static one => ApiErrors.IsErrorType(one.Name));
        var result = type.Fields.Count == 0 ? members[false].FirstOrDefault() : null;
        if (result is { Kind: GraphKind.Object }) yield return $"... on {result.Name} {Of(result, detail, depth + 1)}";

        var first = members[true].Prepend(result ?? type).Select(MessageOf)
            .FirstOrDefault(static one => one is not null);
        foreach (var error in members[true].Where(error => first is not null && MessageOf(error) == first)
            .Take(MaxErrors))
            yield return $"... on {error.Name} {{ message }}";

        string? MessageOf(GraphType member) => member.Fields.Find(own => own.Name == "message" && IsLeaf(own))?.Type;
    }

    private IEnumerable<string> FieldsOf(GraphType type, Detail detail, int depth)
    {
        var free = type.Fields.FindAll(
            own => !_avoided.Contains(own.Name) && !own.Arguments.Any(static argument => argument.IsRequired));
        var scalars = free.Where(IsLeaf).OrderBy(static own => own.Name != "id");
        foreach (var scalar in scalars.Take(detail == Detail.Brief ? MaxNestedScalars : MaxScalars))
            if (_left-- > 0 || scalar.Name == "id")
                yield return scalar.Name;

        var isWrapper = !type.HasId && detail != Detail.Brief;
        if (depth >= MaxDepth || !(isWrapper || detail == Detail.Deep)) yield break;
        foreach (var nested in free.Where(own => !IsLeaf(own) && IsWorthAsking(own)).Take(MaxNested))
        {
            var ofContent = nested.Type.StartsWith('[') ? Detail.Flat : detail;
            var inner = isWrapper ? ofContent : Detail.Brief;
            if (_left-- > 0) yield return $"{nested.Name} {Of(types[nested.TypeName], inner, depth + 1)}";
        }

        // A field with arguments is a query of its own, and some payloads lead back to the root.
        bool IsWorthAsking(GraphField nested) => nested.Arguments.Count == 0 && nested.TypeName != types.Query.Name;
    }
}
