using System.Text.Json;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.GraphQl;

/// <summary>Writes the document of one GraphQL operation. Its arguments are variables.</summary>
internal abstract class GraphQlCall(bool isQuery)
{
    public bool IsQuery => isQuery;

    /// <param name="variables">The names of the arguments that are sent.</param>
    public abstract string DocumentFor(IReadOnlyList<string> variables);

    /// <summary>Learns from a request that has failed.</summary>
    /// <returns>Whether the document is another one now.</returns>
    public virtual bool Learn(Reply reply) => false;
}

/// <summary>A document as a script of the application has it.</summary>
internal sealed class WrittenCall(string document, bool isQuery) : GraphQlCall(isQuery)
{
    public override string DocumentFor(IReadOnlyList<string> variables) => document;
}

/// <summary>A field of a schema's root.</summary>
/// <param name="namespaces">The fields without arguments that lead to it.</param>
/// <param name="root">The field.</param>
/// <param name="selections">Chooses what it returns.</param>
/// <param name="isQuery">Whether it only reads.</param>
internal sealed class SchemaCall(IReadOnlyList<string> namespaces, GraphField root, Selections selections, bool isQuery)
    : GraphQlCall(isQuery)
{
    public override string DocumentFor(IReadOnlyList<string> variables)
    {
        var sent = root.Arguments.Where(argument => variables.Contains(argument.Name)).ToList();
        var declarations = InBrackets(sent.Select(static argument => $"${argument.Name}: {argument.Type}"));
        var arguments = InBrackets(sent.Select(static argument => $"{argument.Name}: ${argument.Name}"));
        var text = $"{root.Name}{arguments} {selections.Of(root, IsQuery)}".TrimEnd();
        foreach (var outer in namespaces.Reverse()) text = $"{outer} {{ {text} }}";
        return $"{(IsQuery ? "query" : "mutation")}{declarations} {{ {text} }}";
    }

    /// <summary>
    /// An error below the root comes from a field that was only selected, as one that needs more rights.
    /// </summary>
    public override bool Learn(Reply reply)
    {
        var hasLearned = false;
        foreach (var error in JsonText.Parse(reply.Body)?.Member("errors")?.Items() ?? [])
        {
            var path = error.Member("path")?.Items().Where(static key => key.ValueKind == JsonValueKind.String)
                .ToList();
            if (path?.Count > namespaces.Count + 1) hasLearned |= selections.Avoid(path[^1].Text());
        }

        return hasLearned;
    }

    private static string InBrackets(IEnumerable<string> parts) =>
        string.Join(", ", parts) is [_, ..] list ? $"({list})" : "";
}
