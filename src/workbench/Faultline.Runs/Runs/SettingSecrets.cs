using Faultline.Programs;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Readers;

namespace Faultline.Workbench.Runs;

/// <summary>Keeps the secrets that a shell has put into a command line out of the stored settings of a run.</summary>
internal static class SettingSecrets
{
    /// <summary>Gets the settings with a marker for each secret.</summary>
    public static RunSettings WithoutSecrets(this RunSettings settings) => Change(settings, SecretMarkers.Conceal);

    /// <summary>Gets the names of the secrets in some settings.</summary>
    public static List<string> SecretNames(this RunSettings settings)
    {
        var names = new List<string>();
        Change(settings.WithoutSecrets(), text =>
        {
            names.AddRange(SecretMarkers.NamesIn(text));
            return text;
        });
        return names;
    }

    /// <summary>Puts the secrets of a bundle back.</summary>
    public static RunSettings WithSecrets(this RunSettings settings, Func<string, string?> valueOf) =>
        Change(settings, text => SecretMarkers.Reveal(text, valueOf));

    /// <summary>Puts the secrets of the user's own run back.</summary>
    /// <exception cref="BadInputException">The shell lacks one.</exception>
    public static RunSettings WithSecrets(this RunSettings settings) => settings.WithSecrets(static name =>
    {
        ClusterSecrets.AddShell();
        return ProgramOptions.ShellVariables.GetValueOrDefault(name) ?? Mask.Values.ValueOf(name)
            ?? throw new BadInputException($"the command of this run has the secret {name}: set it in your shell");
    });

    /// <summary>Settings without secrets stay the same object.</summary>
    private static RunSettings Change(RunSettings settings, Func<string, string> change)
    {
        if (!settings.HasPrograms) return settings;
        foreach (var (name, value) in settings.Options)
            if (change(value) is var changed && changed != value)
                settings = settings.WithOption(name, changed);
        if (settings.Probes is not { } probes) return settings;
        var own = probes with { Urls = Each(probes.Urls), Command = Each(probes.Command) };
        return own == probes ? settings : settings with { Probes = own };

        IReadOnlyList<string>? Each(IReadOnlyList<string>? words) =>
            words?.Select(change).ToList() is { } changed && !changed.SequenceEqual(words) ? changed : words;
    }
}
