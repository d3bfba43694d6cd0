using System.Diagnostics;
using System.Net;
using System.Runtime.Versioning;
using System.Text.Json;
using OrasProject.Oras.Exceptions;
using OrasProject.Oras.Oci;
using OrasProject.Oras.Registry;
using OrasProject.Oras.Registry.Remote;
using OrasProject.Oras.Registry.Remote.Auth;
using OrasProject.Oras.Registry.Remote.Exceptions;

namespace Faultline.Workbench.Images;

/// <summary>
/// Pulls an image from its registry. One on this machine speaks HTTP, as for Docker, and all others HTTPS.
/// </summary>
[SupportedOSPlatform("linux")]
internal sealed class ImageRegistry
{
    /// <summary>For how long a registry may be silent, and how often a long download says how far it is.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30), Interval = TimeSpan.FromSeconds(5);

    private readonly ImageName _name;
    private readonly Repository _repository;

    public ImageRegistry(ImageName name)
    {
        var login = new DockerLogin(name.Registry);
        _name = name;
        _repository = Ask(_ => Task.FromResult(new Repository(new RepositoryOptions
        {
            Client = new Client(credentialProvider: login) { RealmValidator = login },
            Reference = new Reference(name.Registry, name.Repository),
            PlainHttp = new Uri("http://" + name.Registry).IsLoopback,
        })));
    }

    /// <summary>Gets the name with the digest that it has now. Registries do not count this as a pull.</summary>
    /// <exception cref="RegistryException">The registry does not tell.</exception>
    public ImageName Resolve() =>
        _name with { Version = Ask(stop => _repository.ResolveAsync(_name.Version, stop)).Digest };

    /// <summary>Reads the manifest with a digest. The layers are loaded when they are opened.</summary>
    /// <exception cref="RegistryException">The registry fails.</exception>
    public PackedImage Open(string digest, ImageCache cache, Action<string> tell)
    {
        var (_, content) = Ask(stop => _repository.FetchAsync(digest, stop));
        var manifest = ImageJson.Bytes(Load(content, 0));
        return PackedImage.DigestOf(manifest) == digest
            ? PackedImage.Read(ImageJson.Parse(manifest, "manifest"), Fetch)
            : throw new InvalidDataException($"its part {digest} has other content");

        Stream Fetch(JsonElement part)
        {
            var size =
                part.At("size") is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var bytes)
                ? bytes : 0;
            var descriptor = new Descriptor
            {
                Digest = part.At("digest").Text()!,
                MediaType = part.At("mediaType").Text() ?? "",
                Size = size,
            };
            return Load(Ask(stop => _repository.FetchAsync(descriptor, stop)), size);
        }

        Stream Load(Stream source, long size)
        {
            var (loaded, clock) = (0L, Stopwatch.StartNew());
            using (source)
            {
                return cache.Spool(block =>
                {
                    if (clock.Elapsed > Interval)
                    {
                        tell($"pulling {_name}: {Figures.Bytes(loaded)} of {Figures.Bytes(size)}");
                        clock.Restart();
                    }

                    var count = Ask(stop => source.ReadAsync(block, stop).AsTask());
                    loaded += count;
                    return count;
                });
            }
        }
    }

    private T Ask<T>(Func<CancellationToken, Task<T>> request)
    {
        using var patience = new CancellationTokenSource(Patience);
        var host = _name.Registry;
        try
        {
            return Task.Run(() => request(patience.Token)).GetAwaiter().GetResult();
        }
        catch (Exception error) when (error is not BadInputException)
        {
            // The library has no common type for what a server can do wrong.
            throw new RegistryException(
                error switch
                {
                    NotFoundException => $"{host} does not have it: check its name and tag, or build it",
                    ResponseException { StatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden }
                        or System.Security.Authentication.AuthenticationException { InnerException: null } =>
                        $"{host} refuses it: check its name, build it, or run `docker login {host}`",
                    ResponseException { StatusCode: { } status } =>
                        $"{host} answers with {(int)status}: try again later",
                    OperationCanceledException => $"{host} does not answer: check the network",
                    _ => $"the request to {host} has failed ({error.Message.Split('\n')[0].TrimEnd('.')}): "
                        + "check the network",
                },
                error);
        }
    }
}

/// <summary>A registry does not give an image.</summary>
/// <param name="message">What it does, and the remedy.</param>
/// <param name="cause">The error of the request.</param>
internal sealed class RegistryException(string message, Exception cause) : IOException(message, cause);
