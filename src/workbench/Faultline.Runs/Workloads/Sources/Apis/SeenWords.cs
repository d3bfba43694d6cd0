using System.Text.Json;
using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Remembers the states, codes and other plain words in responses, by the last word of their keys.</summary>
internal sealed partial class SeenWords
{
    private const int MaxLeaves = 500, MaxOfKey = 12;

    private readonly Dictionary<string, List<string>> _words = [];

    /// <summary>Gets the words that a field may take, with the latest first.</summary>
    public IReadOnlyList<string> For(string field) => _words.GetValueOrDefault(KeyOf(field)) ?? [];

    public void Take(Reply reply)
    {
        var leaves = JsonText.Leaves(reply.Body).Take(MaxLeaves).Where(IsWord);

        // A list such as `nextStates` offers values, so it comes before the present one.
        foreach (var leaf in leaves.Reverse().OrderBy(static leaf => leaf.Path.EndsWith(']')))
        {
            var key = KeyOf(leaf.Key);
            var words = _words.GetValueOrDefault(key) ?? [];
            _words[key] = [.. words.Prepend(leaf.Value).Distinct().Take(MaxOfKey)];
        }
    }

    private static string KeyOf(string field) => Nouns.WordsOf(field).LastOrDefault("");

    private static bool IsWord(JsonLeaf leaf) => leaf.Kind == JsonValueKind.String && Word.IsMatch(leaf.Value)
        && !SampleValues.IsOwn(leaf.Value) && !ValueShapes.HasRandomPart(leaf.Value) && !TokenNames.Includes(leaf.Key);

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9_.:-]{0,40}\z")]
    private static partial Regex Word { get; }
}
