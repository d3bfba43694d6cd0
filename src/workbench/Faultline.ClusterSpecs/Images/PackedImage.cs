using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Images;

/// <summary>An image before it is unpacked, wherever it comes from.</summary>
/// <param name="Configuration">
/// Its JSON. This has the digests of the layers, so its own stands for the whole image.
/// </param>
/// <param name="Layers">Opens each layer, the lowest first.</param>
internal sealed partial record PackedImage(byte[] Configuration, IReadOnlyList<Func<Stream>> Layers)
{
    private const int MaxIndexes = 4;

    /// <summary>Gets the platform of this machine, as images name it.</summary>
    public static string OwnPlatform { get; } =
        RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? "linux/arm64" : "linux/amd64";

    public string Digest => DigestOf(Configuration);

    public JsonElement Json => ImageJson.Parse(Configuration, "configuration");

    public string Platform => PlatformOf(Json);

    public static string DigestOf(byte[] bytes) => "sha256:" + Convert.ToHexStringLower(SHA256.HashData(bytes));

    public static bool IsDigest(string? text) => text is not null && DigestForm().IsMatch(text);

    /// <summary>Reads the image of a manifest, or that for this machine of an index.</summary>
    /// <param name="manifest">The manifest or the index.</param>
    /// <param name="open">Opens the content for a descriptor, whose digest is valid.</param>
    /// <exception cref="InvalidDataException">A part is damaged.</exception>
    /// <exception cref="PlatformNotSupportedException">It has no image for this machine.</exception>
    public static PackedImage Read(JsonElement manifest, Func<JsonElement, Stream> open)
    {
        for (var depth = 0; depth < MaxIndexes && manifest.At("manifests").Items() is [_, ..] all; depth++)
            manifest = ImageJson.Parse(Checked(Choose(all)), "manifest");
        return new PackedImage(
            Checked(manifest.At("config")),
            [.. manifest.At("layers").Items().Select(layer => (Func<Stream>)(() => Open(layer)))]);

        Stream Open(JsonElement descriptor) => IsDigest(descriptor.At("digest").Text())
            ? open(descriptor)
            : throw new InvalidDataException("its manifest names a part without a valid digest");

        byte[] Checked(JsonElement descriptor) =>
            ImageJson.Bytes(Open(descriptor)) is var bytes && DigestOf(bytes) == descriptor.At("digest").Text()
                ? bytes
                : throw new InvalidDataException($"its part {descriptor.At("digest").Text()} has other content");
    }

    /// <summary>Refuses an image that cannot run here.</summary>
    /// <exception cref="PlatformNotSupportedException">The message has its platform.</exception>
    public void CheckPlatform()
    {
        if (Platform != OwnPlatform) throw new PlatformNotSupportedException(Platform);
    }

    private static JsonElement Choose(JsonElement[] manifests)
    {
        // Signatures and other attachments have the platform "unknown".
        string[] platforms = [.. manifests.Select(static one =>
            one.At("platform").ValueKind == JsonValueKind.Object ? PlatformOf(one.At("platform")) : OwnPlatform)];
        return Array.IndexOf(platforms, OwnPlatform) is >= 0 and var own
            ? manifests[own]
            : throw new PlatformNotSupportedException(string.Join(", ", platforms.Except(["unknown/unknown"])));
    }

    private static string PlatformOf(JsonElement json) =>
        $"{json.At("os").Text() ?? "unknown"}/{json.At("architecture").Text() ?? "unknown"}";

    [GeneratedRegex(@"^sha256:[0-9a-f]{64}\z")]
    private static partial Regex DigestForm();
}
