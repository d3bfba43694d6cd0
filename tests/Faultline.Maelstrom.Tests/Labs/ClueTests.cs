using Faultline.Maelstrom.Labs.Explaining;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>A clue is found in the steps of a faulty node, and not in those of its correct twin.</summary>
public sealed class ClueTests
{
    private const string Asked = "5 n2 gets n1 prepare";
    private const string SavesFirst = $"{Asked}; 5.1 n2 writes; 5.2 n2 syncs; 5.4 n2 sends n1 promise";
    private const string SendsFirst = $"{Asked}; 5.1 n2 sends n1 promise; 5.2 n2 writes; 5.3 n2 syncs";
    private const string NeverSyncs = $"{Asked}; 5.1 n2 writes; 5.2 n2 sends n1 promise";
    private const string AsksItself = "0 n2 gets c2 propose; 0.1 n2 sends n2 accept; 0.2 n2 sends n1 accept";

    [Theory]
    [InlineData($"{SavesFirst}; 5.4 n2 dies", SavesFirst, true, false)]
    [InlineData($"{Asked}; 5.1 n2 sends n1 promise; 5.1 n2 dies", SendsFirst, false, true)]
    [InlineData($"{SendsFirst}; 90 n2 dies", SendsFirst, true, false)]
    [InlineData($"{NeverSyncs}; 90 n2 dies", NeverSyncs, true, true)]
    [InlineData($"{NeverSyncs}; 90 n2 dies", NeverSyncs, false, false)]
    [InlineData(NeverSyncs, NeverSyncs, true, false)]
    [InlineData($"{AsksItself}; 0.2 n2 dies", $"{AsksItself}; 0.3 n2 writes; 0.4 n2 syncs", true, false)]
    public void A_message_is_early_if_an_outage_can_take_its_write(
        string failing, string undisturbed, bool losesPower, bool isEarly) => Assert.Equal(
        isEarly, Clues.FindEarlyMessages(Steps.Parse(failing), Steps.Parse(undisturbed), losesPower).Count > 0);

    [Theory]
    [InlineData("1 n1 dies; 9 n1 gets c4 propose; 9.1 n1 sends n2 prepare 1", true)]
    [InlineData("1 n1 dies; 9 n1 gets c4 propose; 9.1 n1 sends n2 prepare 2", false)]
    [InlineData("1 n1 dies; 9 n1 sends n2 prepare 1", false)]
    [InlineData("9 n1 gets c4 propose; 9.1 n1 sends n2 prepare 1", false)]
    public void A_message_is_repeated_if_a_request_causes_it_in_two_lives(string later, bool isRepeated)
    {
        var steps = Steps.Parse($"0 n1 gets c1 propose; 0.1 n1 sends n2 prepare 1; {later}");

        Assert.Equal(isRepeated, Clues.FindRepeatedMessage(steps) is not null);
    }

    [Theory]
    [InlineData("90 n1 gets n2 accepted 1; 90.1 n1 sends c1 propose_ok", true)]
    [InlineData("90 n1 gets n2 accepted 1", false)]
    [InlineData("85 n2 sends n1 accepted 2; 90 n1 gets n2 accepted 2; 90.1 n1 sends c1 propose_ok", false)]
    public void A_message_is_stale_if_it_answers_an_older_question_and_counts(string later, bool isStale)
    {
        var steps = Steps.Parse(
            $"5 n2 sends n1 accepted 1; 80 n1 sends n2 accept 2; 80.1 n1 sends n3 accept 2; {later}");

        Assert.Equal(isStale, Clues.FindStaleMessage(steps) is not null);
    }
}
