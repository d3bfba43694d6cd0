using Acornima;
using Acornima.Ast;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sources.JavaScript;
using Node = Acornima.Ast.Node;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Reads which variables a script in an <c>.http</c> file of JetBrains' editors sets. It never runs.</summary>
/// <param name="step">The name of the request to which it belongs.</param>
internal sealed class HandlerScript(string step)
{
    private const int MaxDepth = 16, MaxLength = 10_000;

    private readonly Dictionary<string, string?> _locals = [];

    private string WholeBody => Expressions.OfBody(step, "*");

    /// <summary>Gets each variable with its text, which is null if only a run could tell it.</summary>
    public IEnumerable<(string Name, string? Value)> VariablesIn(string script)
    {
        foreach (var node in ScriptSyntax.NodesOf(script) ?? [])
        {
            if (node is VariableDeclarator { Id: Identifier local } declaration)
                _locals[local.Name] = ValueOf(declaration.Init, depth: 0);
            if (node is AssignmentExpression { Left: Identifier changed }) _locals[changed.Name] = null;
            if (node is CallExpression { Arguments: [StringLiteral name, var value] } call && Calls(call, "set"))
                yield return (name.Value, ValueOf(value, depth: 0));
        }
    }

    /// <summary>Recognizes <c>client.global.set</c> and <c>request.variables.get</c>.</summary>
    private static bool Calls(CallExpression call, string method) => call.Callee is MemberExpression member
        && ScriptValues.NameOf(member) == method && ScriptValues.NameOf(member.Object) is "global" or "variables";

    private static string NameOf(CallExpression call) => ScriptValues.NameOf(call.Callee);

    private string? ValueOf(Node? node, int depth)
    {
        var value = node switch
        {
            _ when depth == MaxDepth => null,
            StringLiteral text => text.Value,
            Literal literal => literal.Raw,
            TemplateElement part => part.Value.Cooked,
            TemplateLiteral template => Join(template.ChildNodes),
            BinaryExpression { Operator: Operator.Addition, Right: not NumericLiteral } sum =>
                Join([sum.Left, sum.Right]),
            Identifier local => _locals.GetValueOrDefault(local.Name),
            ChainExpression chain => ValueOf(chain.Expression, depth + 1),
            MemberExpression member => MemberOf(member, depth + 1),
            CallExpression call => ResultOf(call, depth + 1),
            _ => null,
        };
        return value?.Length > MaxLength ? null : value;

        string? Join(IEnumerable<Node> nodes)
        {
            var parts = nodes.Select(part => ValueOf(part, depth + 1)).ToList();
            return parts.Contains(null) ? null : string.Concat(parts);
        }
    }

    private string? MemberOf(MemberExpression member, int depth)
    {
        if (member is { Object: Identifier { Name: "response" }, Property: Identifier { Name: "body" } })
            return WholeBody;
        var start = Expressions.OfBody(step, "")[..^2];
        var owner = ValueOf(member.Object, depth);
        if (owner is null || !owner.StartsWith(start, StringComparison.Ordinal)) return null;

        var path = owner == WholeBody ? "$" : owner[start.Length..^2];
        return member.Property switch
        {
            NumericLiteral index => Expressions.OfBody(step, $"{path}[{index.Raw}]"),
            StringLiteral key => Expressions.OfBody(step, JsonText.PathOf(path, key.Value)),
            Identifier { Name: not "length" } key when !member.Computed =>
                Expressions.OfBody(step, JsonText.PathOf(path, key.Name)),
            _ => null,
        };
    }

    private string? ResultOf(CallExpression call, int depth) => (NameOf(call), call.Arguments) switch
    {
        ("get", [StringLiteral name]) when Calls(call, "get") => Expressions.Of(name.Value),
        ("valueOf", [StringLiteral header]) => Expressions.OfHeader(step, header.Value),
        ("jsonPath", [var body, StringLiteral path]) when ValueOf(body, depth) == WholeBody =>
            Expressions.OfBody(step, path.Value),
        ("parse" or "String", [var text]) => ValueOf(text, depth),
        ("toString", []) when call.Callee is MemberExpression method => ValueOf(method.Object, depth),
        _ => null,
    };
}
