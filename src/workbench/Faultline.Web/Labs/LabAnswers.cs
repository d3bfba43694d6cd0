using System.Text.Json.Nodes;
using Faultline.Maelstrom.Labs;
using Faultline.Model.Operations;
using Faultline.Workbench.Labs;

namespace Faultline.Web.Labs;

/// <summary>The requests and responses of a failing run, from which its page draws the picture of the lesson.</summary>
internal static class LabAnswers
{
    public static JsonArray ToJson(BrokenRule broken)
    {
        var history = broken.History;
        var sent = history.Sent.Where(entry => entry.Invoked.Time <= broken.Time).ToList();
        var tree = new BlockTree(sent);
        return new JsonArray([.. sent.Select(entry => new JsonObject
        {
            ["asked"] = entry.Invoked.Time.TotalSeconds,
            ["ended"] = (entry.HasEnded ? entry.Completed.Time : broken.Time).TotalSeconds,
            ["node"] = history.NodeOf(entry).ToString(),
            ["isAnswered"] = entry.Outcome == OperationOutcome.Ok,
            ["isWrong"] = entry.Invoked == broken.Rule.Result.Witness?.Invoked,
            ["key"] = KeyOf(entry.Operation),
            ["value"] = ValueOf(entry),
            ["block"] = entry.Operation is SubmitBlock submit ? ToJson(submit.Block, tree) : null,
        })]);
    }

    private static string? KeyOf(Operation operation) => operation switch
    {
        KvOperation stored => $"key {stored.Key}",
        Propose proposal => $"instance {proposal.Instance}",
        _ => null,
    };

    /// <summary>Gets what a response shows of the node's state; null if it shows nothing.</summary>
    private static JsonNode? ValueOf(HistoryEntry entry) => (entry.Operation, entry.Result) switch
    {
        (_, null) => null,
        (PostMessage post, _) => post.Text,
        (_, ChatWindow window) => new JsonArray([.. window.Texts.Select(static text => (JsonNode)text)]),
        (KvPut put, _) => put.Value,
        (KvCas swap, KvResult { Applied: true }) => swap.Value,
        (KvDelete, _) => "no value",
        (_, GeneratedId generated) => generated.Id,
        (KvGet or Propose or ReadTip, _) => LabWords.Response(entry),
        _ => null,
    };

    private static JsonObject ToJson(Block block, BlockTree tree) => new()
    {
        ["name"] = Block.NameOf(block.Hash),
        ["parent"] = Block.NameOf(block.Parent),
        ["work"] = 1L << block.Bits,
        ["flaw"] = block.Flaw() ?? tree.ChainTo(block.Hash).Flaw,
    };
}
