using System.Collections.Concurrent;
using System.IO.Enumeration;
using System.Security.Cryptography;
using Faultline.Programs;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Tls;
using Faultline.Programs.Tracing;

namespace Faultline.Workbench.Binding;

/// <summary>Makes the programs of a host trust the certificates of stubs. It changes no file of this machine.</summary>
/// <remarks>Many libraries ignore environment variables and bring their own CA bundle, so it extends those.</remarks>
internal sealed class StubTrust
{
    /// <summary>From this directory, <c>update-ca-certificates</c> adds it again.</summary>
    private const string OwnFile = "/usr/local/share/ca-certificates/faultline.crt";

    private const string OpenSsl = "SSL_CERT_FILE", Node = "NODE_EXTRA_CA_CERTS", Java = "JAVA_TOOL_OPTIONS";
    private const string JavaStore = "cacerts";
    private const int MaxBytes = 1 << 20;

    private static readonly string[] Variables =
        [OpenSsl, Node, "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "AWS_CA_BUNDLE"];

    private static readonly string[] SystemBundles =
        ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"];

    private static readonly string[] BundleNames =
        ["ca-certificates.crt", "ca-bundle.crt", "ca-bundle.pem", "cacert.pem", "cacerts.txt", "roots.pem", JavaStore];

    private static readonly EnumerationOptions WithoutLinks =
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    private readonly ConcurrentDictionary<string, string[]> _bundlesByFolder = new();
    private readonly ConcurrentDictionary<(string? Source, bool IsOfJava), string> _extended = new();

    /// <summary>Adds files and variables to what each command on a host begins with.</summary>
    public ProgramOptions AddTo(ProgramOptions command, bool isReadOnly = false) =>
        command.Image is { } image ? InContainer(command, image, isReadOnly) : OnThisMachine(command);

    private ProgramOptions OnThisMachine(ProgramOptions command)
    {
        const string folder = "/tmp/.faultline-trust";
        var variables = command.Environment.ToDictionary();
        List<(string, string)> stores = [($"{folder}/{JavaStore}", Extend(source: null, isOfJava: true))];
        foreach (var name in Variables)
        {
            var own = variables.TryGetValue(name, out var path) ? Path.Combine(command.Folder, path) : null;
            variables[name] = $"{folder}/{name}.pem";
            stores.Add((variables[name], Extend(IsBundle(own) ? own : null, isOfJava: false)));
        }

        variables[Java] = $"-Djavax.net.ssl.trustStore={folder}/{JavaStore} {variables.GetValueOrDefault(Java)}";
        return command with { Environment = variables, TrustStores = stores };
    }

    private ProgramOptions InContainer(ProgramOptions command, ContainerImage image, bool isReadOnly)
    {
        var paths = new ImagePaths(image, command.Mounts);
        var variables = command.Environment.ToDictionary();
        var named = Variables.Where(variables.ContainsKey)
            .Select(name => Path.Combine(command.Folder, variables[name]));
        var mounted = command.Mounts.Where(static mount => mount.Kind == MountKind.Bind)
            .SelectMany(mount => BundlesIn(mount.Source!).Select(path => mount.Target + path));
        var stores = BundlesIn(image.Root).Concat(mounted).Concat(named).Concat(SystemBundles)
            .Where(path => IsBundle(paths.Find(path))).Append(OwnFile)
            .Select(paths.WithoutLinks).OfType<string>().Distinct()
            .Select(path => (Path: path, Text: Extend(paths.Find(path), Path.GetFileName(path) == JavaStore)))
            .ToList();
        variables.TryAdd(OpenSsl, Array.Find(SystemBundles, path => IsBundle(paths.Find(path))) ?? OwnFile);
        variables.TryAdd(Node, OwnFile);

        // A mount works in read-only places too, but an entrypoint cannot replace it.
        var needsMount = stores.ToLookup(store => isReadOnly
            || command.Mounts.Any(mount => SandboxFiles.IsIn(store.Path, paths.WithoutLinks(mount.Target) ?? "")));
        var mounts = needsMount[true].Select(static store => new Mount(MountKind.Text, Source: null, store.Path)
        {
            Text = new MountedText(store.Text, (UnixFileMode)0b110_100_100, Owner: (0, 0)),
            IsReadOnly = true,
        });
        return command with
        {
            Environment = variables,
            Mounts = [.. mounts, .. command.Mounts],
            TrustStores = [.. needsMount[false]],
        };
    }

    private static bool IsBundle(string? path) => File.Exists(path) && new FileInfo(path).Length is > 0 and < MaxBytes;

    /// <summary>Gets the paths of the bundles below a directory, each with a leading slash.</summary>
    private string[] BundlesIn(string folder) => _bundlesByFolder.GetOrAdd(folder, static folder =>
    {
        if (!Directory.Exists(folder)) return [];
        var files = new FileSystemEnumerable<string>(folder, static (ref entry) => entry.ToFullPath(), WithoutLinks)
        {
            ShouldIncludePredicate = static (ref entry) => BundleNames.Contains(entry.FileName.ToString()),
            ShouldRecursePredicate = static (ref entry) => entry.FileName is not "faultline-out",
        };
        return [.. files.Select(path => '/' + Path.GetRelativePath(folder, path)).Order(StringComparer.Ordinal)];
    });

    private string Extend(string? source, bool isOfJava) => _extended.GetOrAdd((source, isOfJava), static key =>
    {
        using var old = new MemoryStream();
        using (var file = key.Source is null ? Stream.Null : Files.InputFile.Open(key.Source)) file.CopyTo(old);
        return key.IsOfJava
            ? PathText.Of(JavaTrustStore.Add(old.ToArray(), Authority.Certificate))
            : $"{PathText.Of(old.ToArray())}\n{PemEncoding.WriteString("CERTIFICATE", Authority.Certificate)}\n";
    });
}
