using System.Text.Json.Nodes;
using Faultline.Internet.Dns.Wire;
using Faultline.Simulation.Tracing;

namespace Faultline.Web.Runs;

/// <summary>Lists the DNS queries for addresses, and what each response says.</summary>
internal sealed class LookupWatch : MessageWatch
{
    private readonly List<JsonObject> _messages = [];

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry is not { Kind: TraceKind.Sent, What: DnsMessage message } || _messages.Count == MaxRows) return;
        if (message.Question is not { Type: DnsType.A } question) return;
        _messages.Add(new JsonObject
        {
            ["time"] = entry.Time.TotalSeconds,
            ["from"] = entry.Host.ToString(),
            ["to"] = entry.Peer.ToString(),
            ["name"] = Plain(question.Name),
            ["response"] = message.IsResponse ? Describe(message) : null,
        });
    }

    public override JsonObject ToJson() => new() { ["messages"] = new JsonArray([.. _messages]) };

    private static string Describe(DnsMessage response) => response switch
    {
        { Answers: [.., var answer] } => $"It is {answer.Data}.",
        { Authorities: [{ Type: DnsType.Ns } referral, ..] } => $"Ask a server of {Plain(referral.Name)}.",
        { Code: DnsCode.NoError or DnsCode.NxDomain } => "It has no address.",
        _ => "The lookup has failed.",
    };

    /// <summary>Resolvers randomize the case of a name, as a defence against forged responses.</summary>
    private static string Plain(DnsName name) => name.ToString().TrimEnd('.').ToLowerInvariant();
}
