using System.Text.RegularExpressions;
using Faultline.Programs;

namespace Faultline.Workbench.Masking;

/// <summary>Collects the secrets and the other variables of the files that a command reads. Thread-safe.</summary>
internal sealed partial class KnownValues
{
    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, (string Value, Origin Origin)> _values = [];
    private readonly OrderedDictionary<string, string> _commands = [];
    private readonly HashSet<string> _public = [];
    private ValueFinder? _finder;

    /// <summary>Why a value is hidden. If two names have the same value, the earlier reason gives the name.</summary>
    private enum Origin
    {
        /// <summary>Its name or its place says that it is a secret.</summary>
        Secret,

        /// <summary>It is such a secret, but the cluster's file has it. A common word is not hidden then.</summary>
        Literal,

        /// <summary>It is distinctive, and comes from outside the cluster's file.</summary>
        Setting,

        /// <summary>It is a distinctive part of another value.</summary>
        Part,
    }

    /// <summary>Gets the finder of all values that must not be shown.</summary>
    public ValueFinder Finder
    {
        get
        {
            lock (_gate)
            {
                return _finder ??= new(_values.OrderBy(static entry => entry.Value.Origin)
                    .SelectMany(entry => HiddenValuesOf(entry.Key, entry.Value.Value, entry.Value.Origin)));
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
    public void AddSecret(string name, string value, bool isLiteral = false) =>
        AddWithParts(name, value, isLiteral ? Origin.Literal : Origin.Secret);

    /// <summary>Adds the secrets among some variables, and the passwords in the others.</summary>
    /// <param name="variables">The variables.</param>
    /// <param name="isLiteral">Whether the cluster's file has their values.</param>
    public void AddSecretsIn(IEnumerable<KeyValuePair<string, string>> variables, bool isLiteral = false)
    {
        foreach (var (name, value) in variables.OrderBy(static one => one.Key, StringComparer.Ordinal))
        {
            if (SecretRules.IsSecret(name, value)) AddSecret(name, value, isLiteral);
            else if (SecretRules.IsAccount(name) && !SecretRules.IsDistinctive(value)) AddPublic([value]);
            else AddPasswordsIn(name, value, isLiteral ? Origin.Literal : Origin.Secret);
        }
    }

    /// <summary>Adds a variable whose value a cluster takes from outside its file.</summary>
    public void AddSetting(string name, string value)
    {
        // The commands that results suggest contain the names of files and profiles.
        if (name is "COMPOSE_FILE" or "COMPOSE_PROFILES") AddPublic([value]);
        else if (SecretRules.IsSecret(name, value)) AddSecret(name, value);
        else if (SecretRules.IsDistinctive(value)) AddWithParts(name, value, Origin.Setting);
    }

    /// <summary>Adds the words of a command, and the same with the names of its variables.</summary>
    public void AddCommand(IEnumerable<string> words, IEnumerable<string> shown)
    {
        lock (_gate) _commands.TryAdd(CommandWords.Join(words), CommandWords.Join(shown));
    }

    /// <summary>Adds names that all results show, such as those of hosts and images.</summary>
    public void AddPublic(IEnumerable<string> names)
    {
        lock (_gate)
        {
            foreach (var name in names)
                if (_public.Add(name))
                    _finder = null;
        }
    }

    /// <summary>Gets the value of a secret; null for none.</summary>
    public string? ValueOf(string name)
    {
        lock (_gate) return _values.GetValueOrDefault(name).Value;
    }

    /// <summary>Gets whether the whole value of a variable must be withheld.</summary>
    public bool Withholds(string name, string value)
    {
        if (SecretRules.IsSecret(name, value)) return true;
        lock (_gate)
        {
            var isComposeSecret = _values.GetValueOrDefault(name) == (value.TrimEnd('\n'), Origin.Secret);
            return isComposeSecret || (SecretRules.IsDistinctive(value) && !IsPublic(value));
        }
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

    private void AddWithParts(string name, string value, Origin origin)
    {
        value = value.EndsWith('\n') ? value[..^1] : value;
        if (string.IsNullOrWhiteSpace(value) || !Add(name, value, origin)) return;
        AddPasswordsIn(name, value, origin == Origin.Literal ? Origin.Literal : Origin.Secret);
        foreach (Match entry in Entry.Matches(value))
        {
            var (key, inner) = (entry.Groups["key"].Value, entry.Groups["value"].Value);
            if (origin != Origin.Setting && SecretRules.IsSecret(key, inner)) Add($"{name}.{key}", inner, origin);
        }

        // A whole line is hidden under the name of its value.
        var lines = value.Split('\n', StringSplitOptions.TrimEntries);
        foreach (var part in ValueParts.Of(value, SecretRules.IsSecret(name, value)).Except(lines))
            Add($"{name}_PART", part, Origin.Part);
    }

    private void AddPasswordsIn(string name, string value, Origin origin)
    {
        foreach (var password in SecretRules.PasswordsIn(value)) Add($"{name}_PASSWORD", password, origin);
    }

    /// <returns>Whether the value is new under this name.</returns>
    private bool Add(string name, string value, Origin origin)
    {
        lock (_gate)
        {
            var isDerived = origin is Origin.Literal or Origin.Part;
            if (isDerived && _values.Values.Any(other => other.Value == value)) return false;
            name = FreeName(name, candidate => ValueOf(candidate) is { } other && other != value);
            var isNew = !_values.TryGetValue(name, out var known);
            if (isNew || (known.Origin == Origin.Setting && origin == Origin.Secret))
            {
                _values[name] = (value, origin);
                _finder = null;
            }

            return isNew;
        }
    }

    /// <summary>Gets whether results show a value anyway, as a name or as the address of a host.</summary>
    private bool IsPublic(string value)
    {
        var address = Address.Match(value);
        var shown = address.Success ? address.Groups["host"].Value : value;
        return shown is "localhost" or "127.0.0.1"
            || _public.Any(name => name.Contains(shown, StringComparison.Ordinal));
    }

    private IEnumerable<HiddenValue> HiddenValuesOf(string name, string value, Origin origin)
    {
        if (!SecretRules.IsCommon(value) && !IsPublic(value))
            yield return new(name, value, origin == Origin.Setting ? ValueKind.Setting : ValueKind.Secret);
        else if (origin == Origin.Secret)
            yield return new(name, value, ValueKind.Common);

        foreach (var line in value.Split('\n', StringSplitOptions.TrimEntries).Where(line => line != value))
        {
            if (!SecretRules.IsCommon(line) && !IsPublic(line) && !Frame.IsMatch(line))
                yield return new(name, line, ValueKind.Line);
        }
    }

    [GeneratedRegex(@"[^A-Za-z0-9_.-]")]
    private static partial Regex NoPartOfName { get; }

    /// <summary>A URL that has only a host, a port and the number of a database.</summary>
    [GeneratedRegex(@"^[a-z]+://(?<host>[\w.-]+)(:\d{1,5})?(/\d{0,2})?\z")]
    private static partial Regex Address { get; }

    /// <summary>An entry of YAML, JSON or a file of variables.</summary>
    [GeneratedRegex(
        """(?<key>[\w.-]+)"?[ \t]*[:=][ \t]*(?:"(?<value>[^"\n]+)"|'(?<value>[^'\n]+)'|(?<value>[^\s"'=,]+))""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Entry { get; }

    /// <summary>A line that only gives a file its form.</summary>
    [GeneratedRegex(@"^-----|[:{\[\]]$")]
    private static partial Regex Frame { get; }
}
