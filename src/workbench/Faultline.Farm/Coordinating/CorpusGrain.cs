using System.Text.Json;

namespace Faultline.Farm.Coordinating;

/// <summary>The shared corpus of a search, by the id of its campaign. Its lessons are in <see cref="Pages.OfLessons"/>.</summary>
internal interface ICorpusGrain : IGrainWithStringKey
{
    /// <summary>Keeps the lessons that are new to the whole search. They come in the order of their runs, perhaps a second time.</summary>
    Task<CorpusSize> OfferAsync(Lesson[] lessons);
}

/// <summary>The figures of a corpus, as in <see cref="Tally"/>.</summary>
internal sealed record CorpusSize(int Lessons, int Behaviors, int LastNew);

internal sealed class CorpusGrain : Grain, ICorpusGrain
{
    private readonly Coverage _coverage = new();
    private CorpusSize _size = new(0, 0, 0);

    private Pages Lessons => Pages.OfLessons(GrainFactory, this.GetPrimaryKeyString());

    public static Lesson Decode(byte[] bytes) => JsonSerializer.Deserialize<Lesson>(bytes)!;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        while (await Lessons.ReadAsync(_size.Lessons) is { Length: > 0 } page)
            foreach (var bytes in page)
                Keep(Decode(bytes));
    }

    public async Task<CorpusSize> OfferAsync(Lesson[] lessons)
    {
        var (first, kept) = (_size.Lessons, new List<byte[]>());
        foreach (var lesson in lessons)
        {
            if (lesson.Run < _size.LastNew || _coverage.News(lesson) is not { } news) continue;
            Keep(news);
            kept.Add(JsonSerializer.SerializeToUtf8Bytes(news));
        }

        await Lessons.WriteAsync(first, [.. kept]);
        return _size;
    }

    private void Keep(Lesson lesson)
    {
        _coverage.Add(lesson);
        _size = new CorpusSize(_size.Lessons + 1, _coverage.Behaviors, lesson.Run + 1);
    }
}
