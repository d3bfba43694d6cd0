using System.Collections.Concurrent;
using Faultline.Checking.Linearizability;
using Faultline.Model.Operations;
using Jint;
using Jint.Native;
using Jint.Runtime;

namespace Faultline.Workbench.Checks;

/// <summary>An object that is described by a small JavaScript file: its initial state, and the effect of each operation.</summary>
/// <remarks>
/// <code>
/// initial = 0
/// operations = {
///   take: (state, value, result) => result === undefined || result === state + 1 ? state + 1 : impossible,
/// }
/// </code>
/// States are JSON. The script sees nothing but what it is given: no files, no clock and no random numbers.
/// </remarks>
internal sealed class ScriptModel : SequentialModel<string>
{
    private const int MaxStatements = 1_000_000, DeepestCall = 500;
    private const long MaxBytes = 256 << 20;

    private const string Before = "const impossible = undefined; var initial = null, operations = {};";

    /// <summary>Removes everything that differs between runs, and adds the input and output.</summary>
    private const string After = """
        ;Math.random = Date = undefined;
        (function (name, state, value, result) {
          const operation = operations[name];
          if (typeof operation !== "function") throw new Error("it has no operation " + name);
          const after = operation(
              JSON.parse(state), value === null ? null : JSON.parse(value), result === null ? undefined : JSON.parse(result));
          return after === undefined ? undefined : JSON.stringify(after);
        })
        """;

    private readonly string _path, _script;

    /// <summary>An engine has one user at a time, and parts are checked side by side.</summary>
    private readonly ConcurrentBag<Step> _idle = [];

    public ScriptModel(string script, string path)
    {
        (_path, _script) = (path, script);
        try
        {
            var step = NewStep();
            Initial = step.Engine.Evaluate("JSON.stringify(initial)").ToString();
            _idle.Add(step);
        }
        catch (Exception error) when (IsOfScript(error))
        {
            throw new BadInputException($"{path} is not a valid model: {Words(error)}", error);
        }
    }

    public override string Name => Path.GetFileNameWithoutExtension(_path);

    public override string Initial { get; }

    public override bool Apply(in string state, Operation operation, OperationResult? observed, out string after)
    {
        if (operation is not ScriptOperation asked) throw new ArgumentException($"`{operation}` is not an operation on a {Name}");
        if (!_idle.TryTake(out var step)) step = NewStep();
        try
        {
            var result = observed is null ? JsValue.Null : JsString.Create((observed as ScriptResult)?.Value ?? "null");
            var found = step.Engine.Invoke(step.Function, asked.Name, state, asked.Value is null ? JsValue.Null : asked.Value, result);
            after = found.IsUndefined() ? state : found.ToString();
            _idle.Add(step);
            return !found.IsUndefined();
        }
        catch (Exception error) when (IsOfScript(error))
        {
            throw new ArgumentException($"{_path} failed at `{operation}` in the state {state}: {Words(error)}", error);
        }
    }

    public override UInt128 Digest(in string state)
    {
        var hash = StableHash.Of(state);
        return new UInt128(hash, StableHash.Mix(hash, (ulong)state.Length));
    }

    public override bool AreEqual(in string left, in string right) => string.Equals(left, right, StringComparison.Ordinal);

    private Step NewStep()
    {
        var engine = new Engine(static options =>
        {
            options.LimitRecursion(DeepestCall).MaxStatements(MaxStatements).LimitMemory(MaxBytes);
            options.LocalTimeZone(TimeZoneInfo.Utc);
            options.Constraints.StackOverflowGuard = true;
        });
        engine.Execute(Before).Execute(_script, _path);
        return new Step(engine, engine.Evaluate(After));
    }

    private static bool IsOfScript(Exception error) => error is JintException or Acornima.ParseErrorException
        or InsufficientExecutionStackException or OutOfMemoryException;

    private static string Words(Exception error) => error switch
    {
        JavaScriptException thrown => $"{thrown.Message.TrimEnd('.')} (line {thrown.Location.Start.Line})",
        StatementsCountOverflowException => $"it took more than {MaxStatements} steps for one operation",
        InsufficientExecutionStackException => "its expressions are nested too deeply",
        OutOfMemoryException => "it needs more memory than is available",
        _ => error.Message.TrimEnd('.'),
    };

    private sealed record Step(Engine Engine, JsValue Function);
}
