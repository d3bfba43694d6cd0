using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>The test commands in the images of nodes, in the places and with the names of Antithesis.</summary>
internal sealed class TestTemplates
{
    /// <summary>The option whose value is a script of commands.</summary>
    private const string OptionName = "commands";

    private const string Root = "/opt/antithesis/test/v1";

    /// <summary>How the names of each kind begin, in the order of <see cref="TestCommandKind"/>.</summary>
    private static readonly string[] Prefixes =
        ["first_", "parallel_driver_", "serial_driver_", "singleton_driver_", "anytime_", "eventually_", "finally_"];

    private readonly List<TestCommand> _commands = [];
    private readonly List<string> _strays = [];

    /// <summary>Finds the commands.</summary>
    /// <param name="nodes">The name and the program of each container, n1 first.</param>
    /// <exception cref="BadInputException">A command cannot run, or a template has nothing to do.</exception>
    public TestTemplates(IEnumerable<(string Name, ProgramOptions Program)> nodes)
    {
        foreach (var (place, (service, program)) in nodes.Index())
            foreach (var template in List(program, Root).Where(static entry => Directory.Exists(entry.Real)))
                foreach (var file in List(program, template.Path).Where(static entry => !Directory.Exists(entry.Real)))
                    Add(NodeId.Node(place + 1), service, program, file.Path);
        var idle = _commands.GroupBy(static command => command.Template)
            .FirstOrDefault(static same =>
                !same.Any(static one => one.IsDriver || one.Kind == TestCommandKind.Anytime));
        if (idle is not null)
            throw new BadInputException(
                $"the template {Root}/{idle.Key} has no driver and no anytime_ command: add one");
    }

    public IReadOnlyList<TestCommand> Commands => _commands;

    /// <summary>Sentences about files in templates that are no commands.</summary>
    public IEnumerable<string> Notes => _strays.Distinct().Select(static path =>
        $"{path} does not run: a command begins with {string.Join(", ", Prefixes)}, and another file with helper_");

    /// <summary>The option through which a run takes its steps; none without commands.</summary>
    public IEnumerable<DeclaredOption> Options => _commands.Take(1).Select(first => DeclaredOption.OfScript(
            OptionName, $"The test commands that run, such as \"5s {first.Host} {first.Name}\"",
            [.. _commands.Select(static command => command.Name).Distinct()]))
        .Select(static option => option with { IsOfNodes = true });

    /// <summary>Gets whether an image was made for Antithesis, whose tests say when their set-up is complete.</summary>
    public static bool IsForAntithesis(ProgramOptions program) =>
        (program.Image!.Find("/opt/antithesis", program.Mounts) ?? program.Image.Find("/symbols")) is not null;

    /// <summary>Gets the steps of a script.</summary>
    /// <exception cref="BadInputException">They break a rule of templates.</exception>
    public IReadOnlyList<TestStep> StepsOf(IReadOnlyList<ScriptedOperation> script)
    {
        TestStep[] steps =
        [
            .. script.OrderBy(static step => step.Time).Select(step => new TestStep(
                step.Time,
                _commands.Find(one => one.Host == step.Client && one.Name == $"{step.Operation}")
                    ?? throw Invalid($"{step.Operation} on {step.Client}, whose container lacks it"))),
        ];
        var commands = Array.ConvertAll(steps, static step => step.Command);
        return commands.DistinctBy(static one => one.Template).Count() > 1
            ? throw Invalid("commands of several templates")
            : commands.Count(static one => one.Kind == TestCommandKind.First) > 1 ? throw Invalid("two first_ commands")
            : commands.Count(static one => one.IsDriver) > 1
                && commands.Any(static one => one.Kind == TestCommandKind.SingletonDriver)
                ? throw Invalid("other drivers beside a singleton_driver_")
            : steps;

        static BadInputException Invalid(string what) => new($"option {OptionName} cannot have {what}: remove a step");
    }

    /// <summary>Lists a folder of a container, with what is mounted into it.</summary>
    private static IEnumerable<(string Path, string? Real)> List(ProgramOptions program, string folder)
    {
        var own = program.Image!.Find(folder, program.Mounts) is { } real && Directory.Exists(real)
            ? Directory.GetFileSystemEntries(real).Select(Path.GetFileName)
            : [];
        var mounted = program.Mounts.Where(mount => mount.Target.StartsWith(folder + "/", StringComparison.Ordinal))
            .Select(mount => mount.Target[(folder.Length + 1)..].Split('/')[0]);
        return own.Union(mounted).Order(StringComparer.Ordinal).Select(name => $"{folder}/{name}").Select(path =>

            // A folder that only leads to a mount is not in the image.
            (path, program.Image.Find(path, program.Mounts)
                ?? (mounted.Contains(Path.GetFileName(path)) ? "/" : null)));
    }

    private void Add(NodeId host, string service, ProgramOptions program, string path)
    {
        var name = Path.GetFileName(path);
        var kind = Array.FindIndex(Prefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal));
        if (kind < 0)
        {
            if (!name.StartsWith("helper_", StringComparison.Ordinal)) _strays.Add(Printable.Line(path));
            return;
        }

        if (path.Any(static letter => letter is <= ' ' or ','))
            throw new BadInputException(
                $"the command \"{Printable.Line(path)}\" of {service} has a space or a comma: rename it");
        var command = program with { Name = path, Arguments = [] };
        try
        {
            command.FindFile();
        }
        catch (ProgramException error)
        {
            throw new BadInputException($"a test command of {service} cannot run: {error.Message}", error);
        }

        _commands.Add(new TestCommand(host, path.Split('/')[^2], (TestCommandKind)kind, command));
    }
}
