using System.CommandLine;
using System.CommandLine.Help;
using Faultline.App;
using Faultline.App.Commands;
using Faultline.Chat.Cli.Commands;
using Faultline.Workbench;

namespace Faultline.Manual;

/// <summary>A command as the manual and the completions show it.</summary>
/// <param name="Path">The words that name it, such as <c>faultline kv get</c>.</param>
/// <param name="Forms">Its definitions. <c>run</c> has one for systems and one for programs.</param>
/// <param name="Inherited">The options of the commands above it that it takes too.</param>
internal sealed record Topic(string Path, Command[] Forms, Flag[] Inherited)
{
    public string Name => Forms[0].Name;

    public string Summary => (Forms[0].Description ?? "").Split('\n')[0].TrimEnd('.');

    public IEnumerable<Topic> Children => Forms[0].Subcommands.Where(static command => !command.Hidden).Select(
        command => new Topic(
            $"{Path} {command.Name}",
            $"{Path} {command.Name}" == "faultline run" ? [command, ProgramCommand.Create()] : [command],
            [.. Flags.Where(static flag => flag.Option.Recursive)]));

    /// <summary>This command and all below it, parents first.</summary>
    public IEnumerable<Topic> All => Children.SelectMany(static child => child.All).Prepend(this);

    public IEnumerable<Flag> Flags => Forms.SelectMany(Flag.Of).Concat(Inherited).DistinctBy(static flag => flag.Name);

    public bool TakesArguments => Forms.Any(static form => form.Arguments.Count > 0);

    /// <summary>The names that an argument can be, beside those of files.</summary>
    public IEnumerable<string> Words => Forms[0].Arguments.Where(static one => one.Name is "system" or "systems")
        .SelectMany(static one => SystemsOf(one.Description ?? ""));

    /// <summary>Gets the commands of the tool. The farm and the chat define theirs in programs of their own.</summary>
    public static Topic OfTool()
    {
        var farm = Farm.FarmCommands.Create().Subcommands;
        var root = new Command("faultline", "Test distributed systems in a deterministic simulator.")
        {
            new HelpOption { Description = "Show the help" }, new VersionOption { Description = "Show the version" },
        };
        foreach (var listed in FaultlineApp.Groups.SelectMany(static group => group.Commands))
            root.Add(farm.FirstOrDefault(command => command.Name == listed.Name) ?? listed.Create());
        foreach (var command in ChatCommands.Create().Subcommands) root.Add(command);
        return new Topic(root.Name, [root], []);
    }

    /// <summary>A command that takes only some systems lists them in parentheses, or names their kind.</summary>
    private static IEnumerable<string> SystemsOf(string description) =>
        description.Split('(', ')').ElementAtOrDefault(1)?.Split(", ") is { } listed
        && listed.All(SystemRegistry.Names.Contains) ? listed
        : description.Contains("installed system", StringComparison.Ordinal)
            ? SystemRegistry.InstalledSummaries.Select(static system => system.Name)
            : SystemRegistry.Names;
}
