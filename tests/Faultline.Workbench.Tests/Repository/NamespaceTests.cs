using System.Reflection;
using System.Reflection.Emit;
using Faultline.Programs;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Repository;

/// <summary>
/// Which namespace may use which. The compiled code is read, so a type that no line names counts too.
/// </summary>
public sealed class NamespaceTests
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Dictionary<short, OperandType> Operands = typeof(OpCodes).GetFields()
        .Select(static field => (OpCode)field.GetValue(null)!)
        .ToDictionary(static code => code.Value, static code => code.OperandType);

    private static readonly Lazy<ILookup<string, string>> OfSpecs =
        new(static () => UsersIn(typeof(BadInputException).Assembly));

    private static readonly Lazy<ILookup<string, string>> OfRuns = new(static () => UsersIn(typeof(Runner).Assembly));

    [Fact]
    public void The_simulated_kernel_never_refers_to_the_supervisor() => Assert.Equal(
        [
            "Faultline.Programs", "Faultline.Programs.BuiltIn", "Faultline.Programs.Drivers",
            "Faultline.Programs.Engine",
            "Faultline.Programs.Guests", "Faultline.Programs.Lines", "Faultline.Programs.Probing",
            "Faultline.Programs.Sessions", "Faultline.Programs.Snapshots",
        ],
        UsersIn(typeof(ProgramRunner).Assembly)["Faultline.Programs.Supervision"]);

    [Fact]
    public void Nothing_after_the_readers_knows_compose_files()
    {
        Assert.Equal(["Faultline.Workbench.Readers"], OfSpecs.Value["Faultline.Workbench.Compose"]);
        Assert.Empty(OfRuns.Value["Faultline.Workbench.Compose"]);
    }

    [Theory]
    [InlineData("YamlDotNet.RepresentationModel", "Compose Readers Scenarios")]
    [InlineData("Faultline.Workbench.Readers", "Compose")]
    [InlineData("Faultline.Workbench.Images", "Binding")]
    [InlineData("Faultline.Workbench.Binding", "")]
    public void Text_is_read_before_images_are_resolved_and_options_are_bound(string used, string users) =>
        Assert.Equal(users, string.Join(' ', OfSpecs.Value[used].Select(static name => name.Split('.')[^1])));

    /// <summary>The folders of <c>faultline test</c>. Each may use only those before it.</summary>
    [Fact]
    public void The_folders_of_a_test_have_an_order()
    {
        string[] order = ["Conventions", "Workloads", "Judging", "References", "Experiments", "Reproducers"];
        int RankOf(string name) => Array.IndexOf(order, name.Split('.').ElementAtOrDefault(2));

        var upward = OfRuns.Value.SelectMany(used => used
            .Where(user => RankOf(user) >= 0 && RankOf(user) < RankOf(used.Key))
            .Select(user => $"{user} uses {used.Key}"));

        Assert.Equal("", string.Join('\n', upward));
    }

    /// <summary>Campaigns and files only carry experiments to a farm and back. A replay must run its script.</summary>
    [Theory]
    [InlineData("Experiments", "Files")]
    [InlineData("Experiments.Planning", "Reproducers")]
    [InlineData("Experiments.Recovery", "")]
    [InlineData("Experiments.Data", "")]
    [InlineData("Experiments.Deployments", "")]
    [InlineData("Experiments.Running", "Campaigns Engines Files")]
    public void No_run_and_no_verdict_depends_on_the_test_of_a_project(string used, string users)
    {
        var outside = OfRuns.Value[$"Faultline.Workbench.{used}"].Where(static user => !user.Contains("Experiments"));

        Assert.Equal(users, string.Join(' ', outside).Replace("Faultline.Workbench.", ""));
    }

    [Fact]
    public void Only_the_test_itself_uses_its_reporting() =>
        Assert.Equal(["Faultline.Workbench.Experiments"], OfRuns.Value["Faultline.Workbench.Experiments.Reporting"]);

    /// <summary>No check can start or read a run.</summary>
    [Theory]
    [InlineData("Judging.Processes")]
    [InlineData("Judging.Recovery")]
    [InlineData("Judging.Data")]
    [InlineData("Judging.Deployments")]
    public void Checks_see_only_evidence(string checks) => Assert.All(
        (string[])["Programs", "Runs", "Binding", "Snapshots", "Workloads.Sending"],
        used => Assert.DoesNotContain($"Faultline.Workbench.{checks}", OfRuns.Value[$"Faultline.Workbench.{used}"]));

    [Fact]
    public void Experiments_on_data_and_deployments_never_accuse()
    {
        var kinds = typeof(Runner).Assembly.GetTypes().Where(static type =>
            type.Namespace is "Faultline.Workbench.Experiments.Data" or "Faultline.Workbench.Experiments.Deployments");

        Assert.All(kinds, static kind => Assert.DoesNotContain(
            UsedBy(kind), static used => used == typeof(Finding) || used == typeof(ScriptResult)));
    }

    [Fact]
    public void The_simulated_kernel_knows_no_workload() => Assert.Equal(
        ["Faultline.Programs.Probing", "Faultline.Programs.Supervision"],
        UsersIn(typeof(ProgramRunner).Assembly)["Faultline.Programs.Drivers"]);

    [Fact]
    public void The_description_of_a_cluster_cannot_change() => Assert.DoesNotContain(
        typeof(BadInputException).Assembly.GetTypes()
            .Where(static type => type.Namespace == "Faultline.Workbench.Specs")
            .SelectMany(static type => type.GetProperties(Declared)),
        static property => property.PropertyType is { IsArray: true } or { Name: "List`1" or "Dictionary`2" }
            || property.SetMethod?.ReturnParameter.GetRequiredCustomModifiers() is []);

    /// <summary>Gets for each namespace the other namespaces of an assembly that use it, in order.</summary>
    private static ILookup<string, string> UsersIn(Assembly assembly) => assembly.GetTypes()
        .Where(static type => type.Namespace?.StartsWith("Faultline", StringComparison.Ordinal) == true)
        .SelectMany(static type =>
            UsedBy(type).SelectMany(Parts).Select(used => (Used: used.Namespace ?? "", User: type.Namespace!)))
        .Where(static pair => pair.Used != pair.User).Distinct()
        .OrderBy(static pair => pair.User, StringComparer.Ordinal)
        .ToLookup(static pair => pair.Used, static pair => pair.User);

    private static IEnumerable<Type> UsedBy(Type type) => type.GetMembers(Declared)
        .SelectMany(static member => (member is MethodBase method ? NamedIn(method) : []).Append(member))
        .SelectMany(static IEnumerable<Type?> (member) => member switch
        {
            Type named => [named],
            FieldInfo field => [field.DeclaringType, field.FieldType],
            MethodBase method =>
                [method.DeclaringType, (method as MethodInfo)?.ReturnType,
                    .. method.GetParameters().Select(static one => one.ParameterType)],
            _ => [],
        }).Append(type.BaseType).Concat(type.GetInterfaces()).OfType<Type>().Distinct();

    private static IEnumerable<Type> Parts(Type type) => type.IsGenericParameter ? []
        : type.HasElementType ? Parts(type.GetElementType()!)
        : type.GenericTypeArguments.SelectMany(Parts).Append(type);

    private static IEnumerable<MemberInfo> NamedIn(MethodBase method)
    {
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (var i = 0; i < code.Length;)
        {
            var operand = Operands[code[i++] == 0xFE ? unchecked((short)(0xFE00 | code[i++])) : code[i - 1]];
            if (operand is OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineTok
                or OperandType.InlineType)
            {
                yield return method.Module.ResolveMember(
                    BitConverter.ToInt32(code, i), method.DeclaringType!.GetGenericArguments(),
                    method.IsGenericMethod ? method.GetGenericArguments() : null)!;
            }

            i += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(code, i)),
                _ => 4,
            };
        }
    }
}
