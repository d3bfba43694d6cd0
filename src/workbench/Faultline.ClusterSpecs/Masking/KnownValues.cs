using System.Text.RegularExpressions;
using Faultline.Programs;

namespace Faultline.Workbench.Masking;

/// <summary>Collects the secrets and the other variables of the files that a command reads. Thread-safe.</summary>
internal sealed partial class KnownValues
{
    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, (string Value, bool IsLiteral)> _secrets = [];
    private readonly OrderedDictionary<string, string> _settings = [];
    private readonly OrderedDictionary<string, string> _commands = [];
    private readonly HashSet<string> _public = [];
    private (ValueFinder Secrets, ValueFinder All)? _finders;

    /// <summary>Gets what finds the secrets, and what finds the other variables too.</summary>
    public (ValueFinder Secrets, ValueFinder All) Finders
    {
        get
        {
            lock (_gate)
            {
                if (_finders is { } known) return known;
                var secrets = _secrets.SelectMany(one => PartsOf(one.Key, one.Value.Value, one.Value.IsLiteral));
                var settings = _settings.Where(one => !IsPublic(one.Key))
                    .Select(static one => new HiddenValue(one.Value, one.Key, ValueKind.Setting));
                return (_finders = (new(secrets), new(secrets.Concat(settings)))).Value;
            }
        }
    }

    /// <summary>Gets a name that is free, or that has the same value already.</summary>
    public static string FreeName(string wanted, Func<string, bool> isTaken)
    {
        var name = wanted = NoPartOfName.Replace(wanted, "_");
        for (var number = 2; isTaken(name); number++) name = FormattableString.Invariant($"{wanted}_{number}");
        return name;
    }

    /// <summary>Adds a secret, and those among its lines, such as <c>password: VALUE</c>.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="value">Its value.</param>
    /// <param name="isLiteral">Whether the cluster's file has it. A common word is no secret then.</param>
    public void AddSecret(string name, string value, bool isLiteral = false)
    {
        value = value.EndsWith('\n') ? value[..^1] : value;
        if (string.IsNullOrWhiteSpace(value) || !Add(name, value, isLiteral)) return;
        foreach (Match entry in Entry.Matches(value))
        {
            var (key, inner) = (entry.Groups["key"].Value, entry.Groups["value"].Value);
            if (SecretRules.IsSecret(key, inner)) Add($"{name}.{key}", inner, isLiteral);
        }

        foreach (var password in SecretRules.PasswordsIn(value)) Add($"{name}_PASSWORD", password, isLiteral);
    }

    /// <summary>Adds the secrets among some variables, and the passwords in the others.</summary>
    /// <param name="variables">The variables.</param>
    /// <param name="isLiteral">Whether the cluster's file has their values.</param>
    public void AddSecretsIn(IEnumerable<KeyValuePair<string, string>> variables, bool isLiteral = false)
    {
        foreach (var (name, value) in variables.OrderBy(static one => one.Key, StringComparer.Ordinal))
        {
            if (SecretRules.IsSecret(name, value)) AddSecret(name, value, isLiteral);
            else if (SecretRules.IsAccount(name) && !SecretRules.IsDistinctive(value)) AddPublic([value]);
            else foreach (var password in SecretRules.PasswordsIn(value)) Add($"{name}_PASSWORD", password, isLiteral);
        }
    }

    /// <summary>Adds a variable whose value a cluster takes from outside its file.</summary>
    public void AddSetting(string name, string value)
    {
        if (SecretRules.IsSecret(name, value) || !SecretRules.IsDistinctive(value)) return;
        Change(() => _settings.TryAdd(value, NoPartOfName.Replace(name, "_")));
    }

    /// <summary>Adds the words of a command, and the same with the names of its variables.</summary>
    public void AddCommand(IEnumerable<string> words, IEnumerable<string> shown)
    {
        lock (_gate) _commands.TryAdd(CommandWords.Join(words), CommandWords.Join(shown));
    }

    /// <summary>Adds names that all results show, such as those of hosts and images.</summary>
    public void AddPublic(IEnumerable<string> names)
    {
        foreach (var name in names) Change(() => _public.Add(name));
    }

    /// <summary>Gets the value of a secret; null for none.</summary>
    public string? ValueOf(string name)
    {
        lock (_gate) return _secrets.GetValueOrDefault(name).Value;
    }

    /// <summary>Gets a command line with the names of its variables, however short their values are.</summary>
    public string AsWritten(string command)
    {
        lock (_gate)
        {
            return _commands.Aggregate($" {command} ", static (line, one) =>
                line.Replace($" {one.Key} ", $" {one.Value} ", StringComparison.Ordinal))[1..^1];
        }
    }

    private bool Add(string name, string value, bool isLiteral) => Change(() =>
        !(isLiteral && _secrets.Values.Any(one => one.Value == value))
        && _secrets.TryAdd(FreeName(name, one => ValueOf(one) is { } other && other != value), (value, isLiteral)));

    private bool Change(Func<bool> change)
    {
        lock (_gate)
        {
            if (!change()) return false;
            _finders = null;
            return true;
        }
    }

    private bool IsPublic(string value) => _public.Any(name => name.Contains(value, StringComparison.Ordinal));

    private IEnumerable<HiddenValue> PartsOf(string name, string value, bool isLiteral)
    {
        var isCommon = SecretRules.IsCommon(value) || IsPublic(value);
        if (!isCommon || !isLiteral) yield return new(name, value, isCommon ? ValueKind.Common : ValueKind.Secret);
        foreach (var line in value.Split('\n', StringSplitOptions.TrimEntries).Where(line => line != value))
        {
            if (!SecretRules.IsCommon(line) && !IsPublic(line) && !Frame.IsMatch(line))
                yield return new(name, line, ValueKind.Line);
        }
    }

    [GeneratedRegex(@"[^A-Za-z0-9_.-]")]
    private static partial Regex NoPartOfName { get; }

    /// <summary>An entry of YAML, JSON or a file of variables.</summary>
    [GeneratedRegex(
        """(?<key>[\w.-]+)"?[ \t]*[:=][ \t]*(?:"(?<value>[^"\n]+)"|'(?<value>[^'\n]+)'|(?<value>[^\s"'=,]+))""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Entry { get; }

    /// <summary>A line that only gives a file its form.</summary>
    [GeneratedRegex(@"^-----|[:{\[\]]$")]
    private static partial Regex Frame { get; }
}
