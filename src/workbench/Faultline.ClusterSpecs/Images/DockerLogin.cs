using System.Runtime.Versioning;
using System.Text;
using System.Text.Json;
using Faultline.Programs;
using OrasProject.Oras.Registry.Remote.Auth;

namespace Faultline.Workbench.Images;

/// <summary>Gives a registry what <c>docker login</c> or <c>podman login</c> has stored for it, if it asks.</summary>
/// <param name="registry">The registry, as names of images have it.</param>
/// <param name="repository">The path of an image on it. Podman can store a login for each beginning of it.</param>
[SupportedOSPlatform("linux")]
internal sealed class DockerLogin(string registry, string repository) : ICredentialProvider, IRealmValidator
{
    private const string KeyOfHub = "https://index.docker.io/v1/";

    /// <remarks>The caller may be the one thread that serves all sockets and pipes, also those of a helper.</remarks>
    public Task<Credential> ResolveCredentialAsync(string hostname, CancellationToken cancellationToken) => Task.Run(
        () => Files().Where(File.Exists).Select(Read).FirstOrDefault(static one => one is not null) ?? new(),
        cancellationToken);

    /// <summary>
    /// A registry names the server for its tokens. The login goes there only with TLS, or on this machine.
    /// </summary>
    public Task<bool> IsRealmAllowedAsync(
        Uri registryUri, Uri realmUri, CancellationToken cancellationToken = default) =>
        Task.FromResult(realmUri.Scheme == Uri.UriSchemeHttps || (registryUri.IsLoopback && realmUri.IsLoopback));

    private static IEnumerable<string?> Files()
    {
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        yield return Environment.GetEnvironmentVariable("REGISTRY_AUTH_FILE");
        yield return (Environment.GetEnvironmentVariable("DOCKER_CONFIG") ?? home + "/.docker") + "/config.json";
        yield return Environment.GetEnvironmentVariable("XDG_RUNTIME_DIR") is [_, ..] runtime
            ? runtime + "/containers/auth.json"
            : FormattableString.Invariant($"/run/containers/{RecordedPlace.Present.User}/auth.json");
        yield return (Environment.GetEnvironmentVariable("XDG_CONFIG_HOME") is [_, ..] own ? own : home + "/.config")
            + "/containers/auth.json";
    }

    private static Credential? FromHelper(string helper, string key)
    {
        if (ContainerEngine.Run(
            "docker-credential-" + helper, ["get"], ContainerEngine.ReadId, key) is not ({ } text, null))
            return null;
        var answer = ImageJson.Parse(Encoding.UTF8.GetBytes(text), "login");
        var (user, secret) = (answer.At("Username").Text() ?? "", answer.At("Secret").Text() ?? "");
        return user == "<token>"
            ? new Credential { RefreshToken = secret }
            : new Credential { Username = user, Password = secret };
    }

    private static Credential? Stored(JsonElement login)
    {
        if (login.At("identitytoken").Text() is { } token) return new Credential { RefreshToken = token };
        var text = login.At("auth").Text() ?? "";
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length)
            && Encoding.UTF8.GetString(bytes, 0, length).Split(':', 2) is [var user, var password]
            ? new Credential { Username = user, Password = password }
            : null;
    }

    private Credential? Read(string? file)
    {
        try
        {
            var json = ImageJson.Parse(ImageJson.Bytes(File.OpenRead(file!)), "login");
            var key = registry == ImageName.DockerHub ? KeyOfHub : registry;
            var helper = json.At("credHelpers").At(key).Text() ?? json.At("credsStore").Text();
            var parts = repository.Split('/');
            return (helper is null ? null : FromHelper(helper, key))
                ?? parts.Select((_, less) => string.Join('/', [registry, .. parts[..^less]]))
                .Concat([key, registry, "https://" + registry, "http://" + registry])
                .Select(name => Stored(json.At("auths").At(name))).FirstOrDefault(static one => one is not null);
        }
        catch (InvalidDataException error)
        {
            throw new BadInputException($"the login in {file} is not valid JSON: run `docker login {registry}`", error);
        }
    }
}
