using System.Text.Json;
using AngleSharp.Dom;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>Takes responses and rows apart into <see cref="DataRecord"/>s.</summary>
internal static class DataRecords
{
    private const int PathLength = 4, ShortestId = 8;

    private const string AnyKey = "*";

    public static IEnumerable<DataRecord> Of(DataView view, Reply reply)
    {
        var status = new DataRecord(view, DataRecord.StatusPath, [new("", reply.Outcome)]);
        if (!reply.IsSuccess) return [status];
        if (JsonText.Parse(reply.Body) is { } json) return [status, .. Of(view, "", json)];
        var lines =
            reply.IsHtml ? TextsOf(new Page(reply.Body)) : reply.Body.Split('\n').Select(static line => ("", line));
        return [status, .. lines.Select(line => LineOf(view, line.Item1, line.Item2))];
    }

    /// <summary>An object is a record. A list is a field of its owner, and each object in it is a record.</summary>
    public static IEnumerable<DataRecord> Of(DataView view, string path, JsonElement value)
    {
        // A new id can also be a key, as in a map of permissions. Such a key is also a value of the response.
        var ids = JsonText.Leaves(value)
            .Where(static leaf => leaf is { Kind: JsonValueKind.String, Value.Length: >= ShortestId })
            .Select(static leaf => leaf.Value);
        return Of(view, path, value, [.. ids]);
    }

    private static IEnumerable<DataRecord> Of(DataView view, string path, JsonElement value, HashSet<string> ids)
    {
        string NameOf(string key) => ids.Contains(key) ? AnyKey : Names.Table(key);
        var members = value.ValueKind == JsonValueKind.Object
            ? value.Members().Select(member => (Name: NameOf(member.Name), member.Value)).ToList()
            : [("", value)];
        var nested = members.SelectMany(
            member => ObjectsIn(member.Value).SelectMany(inner => Of(view, $"{path}.{member.Name}", inner, ids)));
        return
        [
            new DataRecord(view, path, members.ConvertAll(static member => FieldOf(member.Name, member.Value))),
            .. nested,
        ];
    }

    private static DataRecord LineOf(DataView view, string path, string text) =>
        new(view, path, [new("", text, FieldKind.Text)]);

    private static IEnumerable<JsonElement> ObjectsIn(JsonElement value) =>
        value.ValueKind == JsonValueKind.Object ? [value] : value.Items().Where(static item => !item.IsScalar());

    private static DataField FieldOf(string name, JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => new(name, "{…}", FieldKind.Summary),
        JsonValueKind.Array when value.Items().All(JsonText.IsScalar) =>
            DataField.ListOf(name, [.. value.Items().Select(JsonText.Text)]),
        JsonValueKind.Array => new(name, Figures.Count(value.GetArrayLength(), "entry", "entries"), FieldKind.Summary)
        {
            Keys = KeysOf([.. value.Items()]),
        },
        _ => new(name, value.Text()),
    };

    /// <summary>Gets the values of the first member in which all objects differ; null if there is none.</summary>
    private static List<string>? KeysOf(List<JsonElement> objects)
    {
        foreach (var member in objects[0].Members().Where(static member => member.Value.IsScalar()))
        {
            var keys = objects.ConvertAll(item => item.Member(member.Name)?.Text() ?? "");
            if (keys.Distinct().Count() == keys.Count) return keys;
        }

        return null;
    }

    private static IEnumerable<(string, string)> TextsOf(Page page)
    {
        foreach (var code in page.Document.QuerySelectorAll("script, style")) code.Remove();
        foreach (var element in page.Document.All)
        {
            var text = element.LocalName == "input" && element.GetAttribute("type") != "hidden"
                ? element.GetAttribute("value") + (element.HasAttribute("checked") ? " (checked)" : "")
                : Page.OneLine(string.Join(' ', element.ChildNodes.OfType<IText>().Select(static own => own.Data)));
            if (text is "") continue;
            var path = element.GetInclusiveAncestors().OfType<IElement>().Take(PathLength)
                .Select(static outer => outer.LocalName == "td" ? $"td{outer.Index()}" : outer.LocalName);
            yield return (string.Join('<', path), text);
        }
    }
}
