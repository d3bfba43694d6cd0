using Acornima;
using Node = Acornima.Ast.Node;

namespace Faultline.Workbench.Workloads.Sources.JavaScript;

/// <summary>Parses JavaScript.</summary>
internal static class ScriptSyntax
{
    /// <summary>Gets all nodes of a script or a module in the order of its text; null if it is invalid.</summary>
    public static IEnumerable<Node>? NodesOf(string text)
    {
        // Only a module can export, and only a script can break the rules of strict mode.
        var parser = new Parser(new ParserOptions { Tolerant = true });
        var program = Try(() => parser.ParseModule(text)) ?? Try(() => parser.ParseScript(text));
        return program is null ? null : Walk(program);
    }

    private static Node? Try(Func<Node> parse)
    {
        try
        {
            return parse();
        }
        catch (Exception error) when (error is ParseErrorException or InsufficientExecutionStackException)
        {
            return null;
        }
    }

    private static IEnumerable<Node> Walk(Node program)
    {
        var due = new Stack<Node>([program]);
        while (due.TryPop(out var node))
        {
            yield return node;
            foreach (var child in node.ChildNodes.Reverse()) due.Push(child);
        }
    }
}
