using System.Text.RegularExpressions;
using Acornima;
using Acornima.Ast;
using Faultline.Workbench.Conventions;
using Microsoft.OpenApi;
using Node = Acornima.Ast.Node;

namespace Faultline.Workbench.Workloads.Sources.JavaScript;

/// <summary>A request that a script seems to make.</summary>
/// <param name="Method">Its method; null if a function of the application's own hides that.</param>
/// <param name="Route">Its route, such as <c>/items/{id}</c>. It may lack a prefix.</param>
/// <param name="Body">The fields of its body; null if they are unknown.</param>
internal sealed record ScriptCall(string? Method, string Route, OpenApiSchema? Body)
{
    /// <summary>Gets the constant in its body that says which operation is meant; null for none.</summary>
    public string? Procedure => Body?.Properties?
        .Where(input => FieldNames.IsCommand(input.Key)
            || (input.Key == "method" && Body.Properties.ContainsKey("params")))
        .Select(static input => input.Value.Const)
        .FirstOrDefault(static name => name?.All(static letter => letter is > ' ' and <= '~') == true);
}

/// <summary>The JavaScript of a page, which is parsed and never run.</summary>
internal sealed partial class PageScript
{
    private const int MaxDepthOfBody = 3, MaxFields = 40, MaxArguments = 5, MaxNamesOfProcedure = 4;

    private readonly ScriptValues _values = new();

    /// <summary>Reads a script or a module. One that cannot be parsed has no calls.</summary>
    public PageScript(string text)
    {
        if (ScriptSyntax.NodesOf(text) is not { } nodes) return;
        IsParsed = true;
        foreach (var node in nodes)
        {
            _values.Learn(node);
            Read(node);
        }
    }

    public bool IsParsed { get; }

    public List<ScriptCall> Calls { get; } = [];

    /// <summary>Gets the links to the modules that it imports.</summary>
    public List<string> Imports { get; } = [];

    /// <summary>Gets the paths that its HTTP clients put before each route.</summary>
    public List<string> BasePaths { get; } = [];

    /// <summary>Gets its calls by the client of tRPC, each with a route such as <c>/notes.add</c>.</summary>
    public List<ScriptCall> Procedures { get; } = [];

    /// <summary>Gets the paths in it that are named after GraphQL or tRPC.</summary>
    public List<string> Endpoints { get; } = [];

    /// <summary>Gets the texts in it that look like GraphQL.</summary>
    public List<string> Documents { get; } = [];

    private static string? MethodOf(string word) =>
        word.ToUpperInvariant() is ("GET" or "POST" or "PUT" or "PATCH" or "DELETE") and var method ? method : null;

    /// <returns>The route; null if the text is no path, or is the URL of an outside host.</returns>
    private static string? RouteOf(string url)
    {
        if (!url.Contains('/', StringComparison.Ordinal) || OwnUrl.Match(url) is not { Success: true } own) return null;
        var parts = $"/{own.Groups["path"].Value}".Split(ScriptValues.Unknown);
        return parts[0] + string.Concat(
            parts.Skip(1).Select(static (part, index) => index == 0 ? $"{{id}}{part}" : $"{{id{index + 1}}}{part}"));
    }

    private void Read(Node node)
    {
        switch (node)
        {
            case ImportDeclaration import:
                Imports.Add(import.Source.Value);
                break;
            case ExportAllDeclaration export:
                Imports.Add(export.Source.Value);
                break;
            case ExportNamedDeclaration { Source: { } source }:
                Imports.Add(source.Value);
                break;
            case ImportExpression import:
                Imports.Add(_values.TextOf(import.Source));
                break;
            case Property setting:
                ReadBasePath(setting.Key, setting.Value);
                break;
            case AssignmentExpression setting:
                ReadBasePath(setting.Left, setting.Right);
                break;
            case CallExpression call:
                ReadCall(ScriptValues.NameOf(call.Callee), [.. call.Arguments.Take(MaxArguments)]);
                ReadProcedure(call);
                break;
            case StringLiteral text:
                ReadText(text.Value);
                break;
            case TemplateLiteral template:
                ReadText(string.Concat(template.Quasis.Select(static part => part.Value.Cooked)));
                break;
        }
    }

    private void ReadText(string text)
    {
        if (Endpoint.Match(text) is { Success: true } endpoint) Endpoints.Add(endpoint.Groups["path"].Value);
        else if (GraphQl.IsMatch(text)) Documents.Add(text);
    }

    /// <summary>Reads <c>client.notes.add.mutate(input)</c> and the like.</summary>
    private void ReadProcedure(CallExpression call)
    {
        if (call.Callee is not MemberExpression { Object: var owner } function) return;
        if (ScriptNames.TrpcMethodOf(ScriptValues.NameOf(function)) is not { } method) return;
        var names = new List<string>();
        while (owner is MemberExpression { Computed: false } member && names.Count < MaxNamesOfProcedure)
        {
            names.Insert(0, ScriptValues.NameOf(member));
            owner = member.Object;
        }

        // A bundler reaches the client through the short names of its module.
        var path = string.Join('.', names.SkipWhile(static name => name.Length <= 2 || name is "trpc" or "api"));
        var input = ScriptValues.NameOf(function) == "mutate" && call.Arguments is [var first, ..] ? first : null;
        if (path is not "") Procedures.Add(new ScriptCall(method, $"/{path}", ObjectOf(input, depth: 0)));
    }

    private void ReadBasePath(Node name, Node value)
    {
        if (!ScriptNames.IsBasePath(ScriptValues.NameOf(name))) return;
        if (RouteOf(_values.TextOf(value)) is not { } path) return;
        BasePaths.Add(path.TrimEnd('/'));
    }

    /// <summary>Reads <c>fetch(url, options)</c>, <c>post(url, body)</c>, <c>ajax(options)</c> and the like.</summary>
    private void ReadCall(string function, List<Node> arguments)
    {
        if (arguments.Count == 0 || function == "concat") return;
        var named = MethodOf(function);
        var place =
            arguments.FindIndex(static argument => argument is StringLiteral word && MethodOf(word.Value) is not null);
        if (place >= 0 && place + 1 < arguments.Count && RouteOf(_values.TextOf(arguments[place + 1])) is not null)
            (named, arguments) = (MethodOf(((StringLiteral)arguments[place]).Value), arguments[(place + 1)..]);

        var hasOnlyOptions = arguments[0] is ObjectExpression;
        var options = _values.MembersOf(arguments.ElementAtOrDefault(hasOnlyOptions ? 0 : 1)).ToList();
        var url = hasOnlyOptions ? options.Find(static option => ScriptNames.IsUrl(option.Name)).Value : arguments[0];
        if (RouteOf(_values.TextOf(url)) is not { } route) return;

        var chosen = options.Find(static option => ScriptNames.IsMethod(option.Name)).Value;
        var usual = function == "fetch" && chosen is null ? "GET" : null;
        var method = named ?? MethodOf(_values.TextOf(chosen)) ?? usual;
        if (method is null && chosen is null && !ScriptNames.IsApiRoute(route)) return;

        var body = named is not null && !hasOnlyOptions
            ? arguments.ElementAtOrDefault(1)
            : options.Find(static option => ScriptNames.IsBody(option.Name)).Value;
        Calls.Add(new ScriptCall(method, route, ObjectOf(body, depth: 0)));
    }

    private OpenApiSchema? ObjectOf(Node? node, int depth)
    {
        var members = _values.MembersOf(depth < MaxDepthOfBody ? node : null).Take(MaxFields)
            .DistinctBy(static member => member.Name).ToList();
        return members.Count == 0 ? null : new OpenApiSchema
        {
            Properties = members.ToDictionary(
                static member => member.Name, IOpenApiSchema (member) => SchemaOf(member.Value, depth)),
            Required = members.Select(static member => member.Name).ToHashSet(),
        };
    }

    private OpenApiSchema SchemaOf(Node value, int depth) => value switch
    {
        StringLiteral { Value: not "" } text => new OpenApiSchema { Const = text.Value },
        ArrayExpression list => new OpenApiSchema
        {
            Type = JsonSchemaType.Array,
            Items = list.Elements is [var first, ..] ? ObjectOf(first, depth + 1) : null,
        },
        _ => ObjectOf(value as ObjectExpression, depth + 1) ?? new OpenApiSchema { Type = TypeOf(value) },
    };

    private static JsonSchemaType? TypeOf(Node value) => value switch
    {
        BooleanLiteral or UnaryExpression { Operator: Operator.LogicalNot } => JsonSchemaType.Boolean,
        NumericLiteral or UnaryExpression { Operator: Operator.UnaryPlus } => JsonSchemaType.Integer,
        CallExpression call when ScriptValues.NameOf(call.Callee) is "Number" or "parseInt" or "parseFloat" =>
            JsonSchemaType.Integer,
        _ => ScriptNames.IsBoolean(ScriptValues.NameOf(value)) ? JsonSchemaType.Boolean : null,
    };

    [GeneratedRegex("""
        ^(https?://([a-z_-]+|127\.0\.0\.1|\{\})(:([0-9]+|\{\}))?(?=/) | \{\} | \.)? /?
        (?<path>[A-Za-z][A-Za-z0-9_-]* (/([A-Za-z0-9_][A-Za-z0-9_.:-]*|\{\})){0,9} /?) (\{\})? (\?|\z)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex OwnUrl { get; }

    [GeneratedRegex(@"^(https?://[\w.:-]{1,60})?(?<path>(/[\w-]{1,30}){0,3}/(graphql|gql|trpc))/?\z")]
    private static partial Regex Endpoint { get; }

    [GeneratedRegex(@"^\s{0,200}((mutation|query)\s{0,9}\w{0,100}\s{0,9}[({]|fragment \w{1,100} on )")]
    private static partial Regex GraphQl { get; }
}
