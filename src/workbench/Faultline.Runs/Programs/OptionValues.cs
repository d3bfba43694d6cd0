using Faultline.Simulation.Clients;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>The values that the options of a file have in a run.</summary>
internal static class OptionValues
{
    /// <summary>Gets a run with another value of an option.</summary>
    public static RunSettings Set(this DeclaredOption option, RunSettings run, string value) =>
        run.WithOption(option.Option.Name, value == option.Option.Default ? null : value);

    /// <summary>Gets the value as the user wrote it.</summary>
    public static string WrittenIn(this DeclaredOption option, RunSettings run) =>
        run.Options.GetValueOrDefault(option.Option.Name, option.Option.Default);

    /// <summary>Gets the steps of a script.</summary>
    /// <exception cref="FormatException">It is invalid.</exception>
    public static IReadOnlyList<ScriptedOperation> StepsIn(this DeclaredOption option, RunSettings run) =>
        ClientScript.Parse(option.WrittenIn(run), option.Values, option.IsOfNodes ? null : run.Clients);

    /// <summary>Gets the value as programs get it.</summary>
    /// <exception cref="BadInputException">The value is invalid.</exception>
    public static string ValueIn(this DeclaredOption option, RunSettings run)
    {
        var value = option.WrittenIn(run);
        if (option.Validate(value) is { } objection) throw new BadInputException(objection);
        try
        {
            return option.Type switch
            {
                OptionType.Script when value != ClientScript.Random => ClientScript.Format(option.StepsIn(run)),

                // Programs start in the folder of their file, and the user's path is from the present one.
                OptionType.File when run.Options.ContainsKey(option.Option.Name) => File.Exists(value)
                    ? Path.GetFullPath(value)
                    : throw new FormatException($"cannot be \"{value}\": there is no such file"),
                _ => value,
            };
        }
        catch (FormatException error)
        {
            throw new BadInputException($"option {option.Option.Name} {error.Message}", error);
        }
    }
}
