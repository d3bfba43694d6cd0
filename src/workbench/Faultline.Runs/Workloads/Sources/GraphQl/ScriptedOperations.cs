using Faultline.Workbench.Workloads.Sources.OpenApi;
using GraphQLParser.AST;

namespace Faultline.Workbench.Workloads.Sources.GraphQl;

/// <summary>The GraphQL documents in the scripts of an application. They serve where no schema is known.</summary>
internal static class ScriptedOperations
{
    private const int MaxOperations = 200;

    /// <summary>Gets an operation for each first field, with the fragments that it needs.</summary>
    public static ApiDocument In(IEnumerable<string> texts, string route)
    {
        var definitions = texts.Distinct().SelectMany(DefinitionsIn).ToList();
        var fragments = definitions.Where(static one => one.Node is GraphQLFragmentDefinition)
            .ToLookup(static one => ((GraphQLFragmentDefinition)one.Node).FragmentName.Name.StringValue, static one =>
                one.Text);
        var maker = new GraphOperations(new GraphTypes(), route);
        var document = new ApiDocument();
        foreach (var (node, text) in definitions.TakeWhile(_ => document.Operations.Count < MaxOperations))
        {
            if (node is not GraphQLOperationDefinition { Operation: not OperationType.Subscription } operation)
                continue;
            if (operation.SelectionSet.Selections.OfType<GraphQLField>().FirstOrDefault() is not { } first) continue;
            if (document.Operations.Exists(known => known.Procedure == first.Name.StringValue)) continue;

            var call = new WrittenCall(WithFragments(text, fragments), operation.Operation == OperationType.Query);
            var variables = (operation.Variables?.Items ?? []).ConvertAll(FieldOf);
            document.Operations.Add(maker.Of(first.Name.StringValue, call, variables) with { IsGuessed = true });
        }

        return document;
    }

    private static GraphField FieldOf(GraphQLVariableDefinition variable) =>
        new(variable.Variable.Name.StringValue, GraphTypes.TextOf(variable.Type), variable.DefaultValue is not null);

    /// <summary>A text that only looks like GraphQL has none.</summary>
    private static IEnumerable<(ASTNode Node, string Text)> DefinitionsIn(string text)
    {
        try
        {
            return GraphTypes.Parse(text).Definitions.ConvertAll(
                node => (node, text[node.Location.Start..node.Location.End]));
        }
        catch (FormatException)
        {
            return [];
        }
    }

    private static string WithFragments(string operation, ILookup<string, string> fragments)
    {
        List<string> parts = [operation];
        for (var next = 0; next < parts.Count; next++)
        {
            var names = parts[next].Split("...").Skip(1).Select(static rest =>
                string.Concat(
                    rest.TrimStart().TakeWhile(static letter => char.IsAsciiLetterOrDigit(letter) || letter == '_')));
            parts.AddRange([.. names.SelectMany(name => fragments[name].Take(1)).Except(parts)]);
        }

        // Two braces in a row would begin an expression.
        return string.Join('\n', parts).Replace("{{", "{ {", StringComparison.Ordinal);
    }
}
