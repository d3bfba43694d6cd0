using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>Joins the files of a project into one mapping, with <c>include</c> and <c>extends</c> applied.</summary>
internal sealed class ComposeLoader
{
    /// <summary>A file counts each time that it is included.</summary>
    private const int MaxFiles = 2_000;

    private static readonly string[] Resources = ["services", "networks", "volumes", "secrets", "configs"];

    private readonly SortedSet<string> _usedNames = new(StringComparer.Ordinal);
    private readonly List<VariableFile> _variableFiles = [];
    private readonly ComposeNodes _nodes = new();
    private readonly ComposeMerge _merge;
    private readonly List<string> _files = [];
    private readonly Dictionary<(string Path, ComposeScope Scope), YamlMap> _extended = [];
    private readonly RecordedPlace? _place;

    /// <param name="place">Where the project was recorded; null for here.</param>
    public ComposeLoader(RecordedPlace? place) => (_merge, _place) = (new ComposeMerge(_nodes), place);

    /// <summary>Gets the full path of each file that was read.</summary>
    public IReadOnlyList<string> Files => [.. _files.Distinct()];

    /// <summary>Gets the variables that were used without a value or a default.</summary>
    public SortedSet<string> Unset { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the name of each secret that is a file or a directory, by its full path.</summary>
    public SortedDictionary<string, string> SecretFiles { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets what the project has taken from outside its YAML files so far.</summary>
    public ProjectInputs Inputs =>
        new([.. _usedNames], [.. _variableFiles], [.. SecretFiles.Select(static one => (one.Key, one.Value))]);

    /// <summary>Merges some documents, of which the later ones override the earlier.</summary>
    /// <exception cref="BadInputException">One of them, or a file that it names, is invalid.</exception>
    public YamlMap Load(IReadOnlyList<YamlMap> documents, ComposeScope scope)
    {
        _files.AddRange(documents.Select(static document => Path.GetFullPath(document.Path)));
        return Load(documents, scope, including: []);
    }

    /// <summary>Gets the scope of the file that has a value.</summary>
    public ComposeScope ScopeOf(YamlNode node) => _nodes.ScopeOf(node);

    /// <inheritdoc cref="ComposeNodes.WithNames"/>
    public YamlMap WithNames(YamlMap map, string key) => _nodes.WithNames(map, key);

    /// <summary>Uses a variable.</summary>
    /// <returns>Its value; null if it is not set.</returns>
    public string? Use(IReadOnlyDictionary<string, string> variables, string name)
    {
        _usedNames.Add(name);
        if (!variables.TryGetValue(name, out var value)) return null;
        Mask.Values.AddSetting(name, value);
        return value;
    }

    /// <summary>Uses a variable of the file that has a value.</summary>
    /// <returns>Its value; null if it is not set.</returns>
    public string? Use(YamlNode node, string name) => Use(ScopeOf(node).Variables, name);

    /// <summary>Gets where this machine has a file that the project names. A bundle cannot choose any.</summary>
    public string Here(string path) => _place?.Confine(path) ?? path;

    /// <summary>Gets the full path of a file that a value names.</summary>
    public string PathOf(YamlMap map, YamlNode node, string path)
    {
        if (path.Contains('\0', StringComparison.Ordinal))
            throw map.Error(node, "this path has a null character: remove it");
        return Here(Path.TrimEndingDirectorySeparator(Path.GetFullPath(
            path is "~" or ['~', '/', ..] ? (Use(node, "HOME") ?? "~") + path[1..] : path, ScopeOf(node).Folder)));
    }

    /// <summary>Reads a file that shapes the project.</summary>
    public string Read(string path)
    {
        _files.Add(path);
        return InputFile.ReadText(path);
    }

    /// <summary>Gets the variables of some files, and over them some others.</summary>
    public Dictionary<string, string> ReadVariables(
        IEnumerable<string> paths, IReadOnlyDictionary<string, string> outer)
    {
        var variables = new Dictionary<string, string>();
        foreach (var path in paths)
            _variableFiles.Add(new(path, EnvFile.Read(path, Read(path), outer, variables)));
        foreach (var (name, value) in outer) variables[name] = value;
        return variables;
    }

    /// <summary>Adds the variables of an <c>env_file</c> to those of earlier ones.</summary>
    public void ReadEnvFile(
        string path, bool isRaw, IReadOnlyDictionary<string, string> outer, IDictionary<string, string> variables)
    {
        var text = Read(path);
        var entries = isRaw
            ? EnvFile.ReadRaw(path, text, outer, variables)
            : EnvFile.Read(path, text, outer, variables);
        _variableFiles.Add(new(path, entries, IsOfService: true, isRaw));
    }

    /// <summary>Gets the <c>.env</c> of a directory, if it has one.</summary>
    public static IEnumerable<string> UsualEnvFile(string folder) =>
        new[] { Path.Combine(folder, ".env") }.Where(File.Exists);

    private YamlMap Load(IReadOnlyList<YamlMap> documents, ComposeScope scope, string[] including)
    {
        YamlNode? project = null;
        foreach (var document in documents)
        {
            var own = Adopt(document, scope);
            Include(own, [.. including, Path.GetFullPath(document.Path)]);
            foreach (var (name, _) in own.Named("services").ToList()) Extend(own, name, chain: []);
            project = _merge.WithoutTags(project is null ? own.Node : _merge.Merge(project, own.Node));
        }

        return _nodes.MapOf(documents[0].Path, (YamlMappingNode)project!);
    }

    private YamlMap Adopt(YamlMap document, ComposeScope scope) => _nodes.MapOf(
        document.Path, _nodes.Adopt(document, scope, new Interpolation(name => Use(scope.Variables, name), Unset)));

    /// <summary>Adds the resources of included projects to a document. Its own definitions override theirs.</summary>
    private void Include(YamlMap document, string[] including)
    {
        var projects = document.Items("include").Select(item => Included(document, item, including)).ToList();
        document.Node.Children.Remove(new YamlScalarNode("include"));
        foreach (var kind in Resources)
        {
            var parts = projects.Select(project => project.Part(kind).Node).Where(static part => part.Any()).ToList();
            if (parts is []) continue;
            var all = _nodes.Like(parts[0], new YamlMappingNode());
            foreach (var (name, value) in parts.SelectMany(static part => part.Children))
                all.Children[name] = all.Children.TryGetValue(name, out var earlier)
                    ? _merge.Merge(value, earlier, kind, $"{name}")
                    : value;
            document.Node.Children[_nodes.Text(all, kind)] =
                document.Given(kind) is null ? all : _merge.Merge(all, document.Part(kind).Node, kind);
        }
    }

    private YamlMap Included(YamlMap document, YamlNode item, string[] including)
    {
        var full = document.Within(item as YamlMappingNode ?? []);
        full.AllowOnly("path", "project_directory", "env_file");
        var written = item is YamlMappingNode ? full.Items("path") : [item];
        var paths = written.Select(one => FileAt(document, one)).ToList();
        if (paths is []) throw document.Error(item, "this entry of `include` names no file: give it a `path`");
        if (paths.Find(including.Contains) is { } again)
        {
            var cycle = including.SkipWhile(path => path != again).Append(again).Select(Path.GetFileName);
            throw document.Error(item, $"include has a cycle, {string.Join(" -> ", cycle)}: remove this entry");
        }

        if (including.Length > InputLimits.FileDepth || _files.Count > MaxFiles)
        {
            throw document.Error(item, $"a project can include {Figures.Count(MaxFiles, "file")}, "
                + $"{InputLimits.FileDepth} levels deep: include each file only once");
        }

        var folder = full.Given("project_directory") is { } own
            ? PathOf(document, own, document.TextOf(own))
            : Path.GetDirectoryName(paths[0])!;
        var envFiles = full.Items("env_file") is [_, ..] named
            ? named.Where(static one => $"{one}" != "/dev/null").Select(one => FileAt(document, one))
            : UsualEnvFile(folder);
        var scope = new ComposeScope(folder, ReadVariables(envFiles, ScopeOf(item).Variables));
        return paths.SelectMany(Documents).ToList() is [_, ..] documents
            ? Load(documents, scope, including)
            : document.Within([]);
    }

    /// <summary>Replaces a service of a document by its merge with the one that it extends.</summary>
    private YamlNode Extend(YamlMap document, string name, (YamlMap Document, string Name)[] chain)
    {
        var services = document.Part("services");
        var service = services.Part(name);
        if (service.Given("extends") is not { } entry) return services.Find(name)!;
        if (Array.IndexOf(chain, (document, name)) is >= 0 and var start)
        {
            var cycle = chain[start..].Select(static one => one.Name).Append(name);
            throw service.Error(entry, $"extends has a cycle, {string.Join(" -> ", cycle)}: remove one `extends`");
        }

        if (chain.Length > InputLimits.FileDepth)
            throw service.Error(entry, $"extends goes more than {InputLimits.FileDepth} levels deep: remove levels");
        var full = service.Within(entry as YamlMappingNode ?? []);
        full.AllowOnly("service", "file");
        var other = entry is YamlMappingNode ? full.Needed("service") : service.TextOf(entry);
        var source = full.Given("file") is { } file ? Extended(document, file) : document;
        if (source.Part("services").Find(other) is null)
            throw service.Error(entry, $"{source.Path} has no service {other} for {name} to extend: correct the name");
        var inherited = _merge.WithoutTags(Extend(source, other, [.. chain, (document, name)]));
        service.Node.Children.Remove(new YamlScalarNode("extends"));
        return services.Node.Children[new YamlScalarNode(name)] =
            _merge.Merge(inherited, service.Node, "services", name);
    }

    /// <summary>Gets a file whose services are extended. It has its own directory, but not its own variables.</summary>
    private YamlMap Extended(YamlMap document, YamlNode file)
    {
        var path = FileAt(document, file);
        var scope = ScopeOf(file) with { Folder = Path.GetDirectoryName(path)! };
        if (_extended.TryGetValue((path, scope), out var known)) return known;
        var merged = Documents(path).Select(one => (YamlNode)Adopt(one, scope).Node)
            .DefaultIfEmpty(new YamlMappingNode())
            .Aggregate((first, later) => _merge.Merge(_merge.WithoutTags(first), later));
        return _extended[(path, scope)] = _nodes.MapOf(path, (YamlMappingNode)merged);
    }

    private IReadOnlyList<YamlMap> Documents(string path) => YamlMap.ParseDocuments(path, Read(path), ComposeFile.Form);

    private string FileAt(YamlMap document, YamlNode node)
    {
        var text = document.TextOf(node);
        if (text.Contains("://", StringComparison.Ordinal) || text.StartsWith("git@", StringComparison.Ordinal))
            throw document.Error(node, $"Faultline reads only local files: download {text}, and name your copy");
        var path = PathOf(document, node, text);
        return File.Exists(path)
            ? path
            : throw document.Error(node, $"there is no file {path}: create it, or correct the path");
    }
}
