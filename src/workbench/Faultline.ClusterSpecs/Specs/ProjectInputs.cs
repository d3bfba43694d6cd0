namespace Faultline.Workbench.Specs;

/// <summary>The variables and the secrets that a compose project takes from outside its YAML files.</summary>
/// <param name="Variables">The names of the variables that its files use, whether they are set or not.</param>
/// <param name="VariableFiles">Its files with variables. One that is read twice is there twice.</param>
/// <param name="SecretFiles">The name of each secret that is a file or a directory, by its full path.</param>
internal sealed record ProjectInputs(
    IReadOnlyList<string> Variables, IReadOnlyList<VariableFile> VariableFiles,
    IReadOnlyList<(string Path, string Name)> SecretFiles);

/// <summary>A file such as <c>.env</c>.</summary>
/// <param name="Path">Its full path.</param>
/// <param name="Entries">Its entries that have a value.</param>
/// <param name="IsOfService">Whether it is an <c>env_file</c>, whose service gets all its variables.</param>
/// <param name="IsRaw">Whether its values have no quotes and no escapes.</param>
internal sealed record VariableFile(
    string Path, IReadOnlyList<EnvEntry> Entries, bool IsOfService = false, bool IsRaw = false);

/// <summary>An entry of such a file.</summary>
/// <param name="Name">The name of its variable.</param>
/// <param name="Value">Its value, with other variables filled in.</param>
/// <param name="Written">Its text in the file.</param>
internal sealed record EnvEntry(string Name, string Value, string Written);
