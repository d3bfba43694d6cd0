using Faultline.Maelstrom.Measures;

namespace Faultline.Maelstrom.Tests;

/// <summary>Much traffic alone is no reason to accuse nodes of forwarding without end.</summary>
public sealed class StormTests
{
    [Theory]
    [InlineData("""{"type":"value","value":1,"msg_id":NUMBER}""", 3, 0, 1)]
    [InlineData("""{"type":"value","value":NUMBER}""", 3, 0, 0)]
    [InlineData("""{"type":"value_ok","in_reply_to":NUMBER}""", 3, 0, 0)]
    [InlineData("""{"type":"heartbeat"}""", 1, 0, 0)]
    [InlineData("""{"type":"heartbeat"}""", 3, 10, 0)]
    public void Only_one_message_that_several_nodes_keep_sending_is_named(string body, int senders,
        int pause, int named)
    {
        var storm = new Storm(nodes: 3);

        var sentences = Enumerable.Range(0, 30_000).Select(number => storm.Add(
            new Envelope($"n{1 + (number % senders)}", "n1",
                body.Replace("NUMBER", $"{number}", StringComparison.Ordinal)),
            TimeSpan.FromMilliseconds(number * pause)));

        Assert.Equal(named, sentences.Count(static sentence => sentence is not null));
    }
}
