using System.Text.Json.Nodes;

namespace Faultline.Maelstrom.Services;

/// <summary>A linearizable key-value store.</summary>
internal sealed class LinearizableStore : Service
{
    private StoreContent _content = StoreContent.Empty;

    public override JsonObject? Answer(string from, JsonObject request, Prng random)
    {
        (var answer, _content) = _content.Execute(request);
        return answer;
    }
}

/// <summary>A sequentially consistent key-value store: what changes nothing may see an earlier content, but nobody goes back.</summary>
internal sealed class SequentialStore : Service
{
    private const int Kept = 32;

    private readonly List<StoreContent> _contents = [StoreContent.Empty];
    private readonly Dictionary<string, long> _seen = [];
    private long _first;

    public override JsonObject? Answer(string from, JsonObject request, Prng random)
    {
        var least = Math.Max(_seen.GetValueOrDefault(from), _first);
        var newest = _first + _contents.Count - 1;
        var place = least + random.Below(newest - least + 1);
        var content = _contents[(int)(place - _first)];
        var (answer, after) = content.Execute(request);
        if (answer is null) return null;
        if (ReferenceEquals(after.Values, content.Values))
        {
            _seen[from] = place;
            return answer;
        }

        (answer, after) = _contents[^1].Execute(request);
        if (!ReferenceEquals(after.Values, _contents[^1].Values))
        {
            _contents.Add(after);
            newest++;
        }

        _seen[from] = newest;
        if (_contents.Count > Kept)
        {
            _contents.RemoveAt(0);
            _first++;
        }

        return answer;
    }
}

/// <summary>
/// A key-value store of replicas that merge now and then. The last write of a key wins, and acknowledged writes can vanish.
/// </summary>
internal sealed class LastWriteStore : Service
{
    private readonly Replica[] _replicas = [new Replica(), new Replica()];

    public override JsonObject? Answer(string from, JsonObject request, Prng random)
    {
        random.Pick(_replicas).Merge(random.Pick(_replicas));
        return random.Pick(_replicas).Execute(request);
    }

    private sealed class Replica
    {
        private readonly SortedDictionary<string, long> _written = new(StringComparer.Ordinal);
        private StoreContent _content = StoreContent.Empty;
        private long _clock;

        public JsonObject? Execute(JsonObject request)
        {
            // As in the original, only a write creates a key.
            var (answer, after) = _content.Execute(request, mayCreate: false);
            if (Json.Plain(answer?["type"]) is "write_ok" or "cas_ok")
                foreach (var (key, value) in after.Values)
                    if (_content.Values.GetValueOrDefault(key) != value || IsKey(request, key))
                        _written[key] = _clock + 1;
            if (!ReferenceEquals(after.Values, _content.Values) || answer is not null) _clock++;
            _content = after;
            return answer;
        }

        public void Merge(Replica other)
        {
            if (other == this) return;
            _clock = Math.Max(_clock, other._clock);
            foreach (var (key, time) in other._written)
            {
                if (_written.TryGetValue(key, out var own) && own > time) continue;
                _written[key] = time;
                _content = new StoreContent(_content.Values.SetItem(key, other._content.Values[key]));
            }
        }

        private static bool IsKey(JsonObject request, string key) => request["key"]?.ToJsonString(Json.Options) == key;
    }
}
