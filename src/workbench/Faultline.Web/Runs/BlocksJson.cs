using System.Text.Json.Nodes;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Workbench.Mining;

namespace Faultline.Web.Runs;

/// <summary>The blocks of a run, as they are or after the user has changed one.</summary>
internal static class BlocksJson
{
    public static JsonObject Of(BlockHistory history, Forgery? forgery)
    {
        var after = forgery?.Check(history);
        var places = history.Blocks.Select(static (block, place) => (block.Entry, place)).ToDictionary();
        return new JsonObject
        {
            ["hashes"] = forgery?.Hashes ?? 0,
            ["blocks"] = new JsonArray([.. history.Blocks.Select((block, place) => new JsonObject
            {
                ["height"] = block.Entry.Height,
                ["parent"] = places.TryGetValue(block.Entry.Parent!, out var parent) ? parent : -1,
                ["miner"] = block.Miner.ToString(),
                ["found"] = block.Found.TotalSeconds,
                ["isInChain"] = block.Entry.IsAncestorOf(history.Tip!),
                ["holds"] = block.Holds,
                ["work"] = Target.Work(block.Entry.Header.Bits).ToDouble(),
                ["hash"] = (after?[place].Hash ?? block.Entry.Hash).ToString(),
                ["previous"] = (after?[place].Header.Previous ?? block.Entry.Header.Previous).ToString(),
                ["content"] = (after?[place].Header.MerkleRoot ?? block.Entry.Header.MerkleRoot).ToString(),
                ["nonce"] = (after?[place].Header ?? block.Entry.Header).Nonce,
                ["isLinked"] = after?[place].IsLinked ?? true,
                ["problem"] = after?[place].Problem,
            })]),
        };
    }
}
