using System.Text.Json;

namespace Faultline.Workbench.Images;

/// <summary>Reads the JSON of images, in which any field can be missing or of another type.</summary>
internal static class ImageJson
{
    /// <summary>Reads a small file of an image, and closes it.</summary>
    /// <exception cref="IOException">It is too large.</exception>
    public static byte[] Bytes(Stream stream)
    {
        using (stream)
        {
            var (all, block) = (new MemoryStream(), new byte[16 << 10]);
            while (stream.Read(block) is > 0 and var count)
            {
                all.Write(block, 0, count);
                InputLimits.CheckSize(all.Length, InputLimits.WrittenBytes);
            }

            return all.ToArray();
        }
    }

    /// <exception cref="InvalidDataException">It is no JSON.</exception>
    public static JsonElement Parse(byte[] bytes, string what)
    {
        try
        {
            var root = JsonElement.Parse(bytes);
            ReadTexts(root);
            return root;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new InvalidDataException($"its {what} is not valid JSON", error);
        }
    }

    public static JsonElement At(this JsonElement map, string name) =>
        map.ValueKind == JsonValueKind.Object && map.TryGetProperty(name, out var value) ? value : default;

    /// <summary>Gets a text; null for an empty one, and for anything else.</summary>
    public static string? Text(this JsonElement value) =>
        value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text ? text : null;

    public static JsonElement[] Items(this JsonElement list) =>
        list.ValueKind == JsonValueKind.Array ? [.. list.EnumerateArray()] : [];

    public static string[] Texts(this JsonElement list) => [.. list.Items().Select(static item => item.Text() ?? "")];

    public static string[] Keys(this JsonElement map) =>
        map.ValueKind == JsonValueKind.Object ? [.. map.EnumerateObject().Select(static pair => pair.Name)] : [];

    /// <summary>The parser accepts texts that are no Unicode, and fails only when they are read.</summary>
    private static void ReadTexts(JsonElement value)
    {
        _ = (value.Text(), value.Keys());
        foreach (var item in value.Items()) ReadTexts(item);
        if (value.ValueKind != JsonValueKind.Object) return;
        foreach (var pair in value.EnumerateObject()) ReadTexts(pair.Value);
    }
}
