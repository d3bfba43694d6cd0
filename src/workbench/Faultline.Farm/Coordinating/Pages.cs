namespace Faultline.Farm.Coordinating;

/// <summary>A stored list that only grows. It is split into grains, because a provider writes the whole state of a grain.</summary>
/// <param name="grains">The grains.</param>
/// <param name="name">The name of the list.</param>
/// <param name="size">The number of items in a page.</param>
internal sealed class Pages(IGrainFactory grains, string name, int size)
{
    /// <summary>The size of an item of a file in bytes.</summary>
    public const int ChunkSize = 1 << 20;

    public static Pages OfReports(IGrainFactory grains, string campaign) => new(grains, $"reports/{campaign}", 512);

    public static Pages OfLessons(IGrainFactory grains, string campaign) => new(grains, $"lessons/{campaign}", 16);

    public static Pages OfFile(IGrainFactory grains, string hash) => new(grains, $"files/{hash}", 1);

    /// <summary>Writes items from an index on. Items that are there already stay as they are.</summary>
    public async Task WriteAsync(int first, byte[][] items)
    {
        for (var done = 0; done < items.Length;)
        {
            var (page, offset) = Math.DivRem(first + done, size);
            var count = Math.Min(size - offset, items.Length - done);
            await Page(page).WriteAsync(offset, items[done..(done + count)]);
            done += count;
        }
    }

    /// <summary>Reads the items from an index to the end of its page; empty at the end of the list.</summary>
    public Task<byte[][]> ReadAsync(int first) => Page(first / size).ReadAsync(first % size);

    public async Task DeleteAsync()
    {
        var page = 0;
        while (await Page(page).DeleteAsync()) page++;
    }

    private IPageGrain Page(int page) => grains.GetGrain<IPageGrain>($"{name}/{page}");
}

internal interface IPageGrain : IGrainWithStringKey
{
    Task WriteAsync(int offset, [Immutable] byte[][] items);

    Task<byte[][]> ReadAsync(int offset);

    /// <summary>Deletes the page, and returns whether it existed.</summary>
    Task<bool> DeleteAsync();
}

internal sealed class PageGrain([PersistentState("page")] IPersistentState<List<byte[]>> page) : Grain, IPageGrain
{
    public Task WriteAsync(int offset, byte[][] items)
    {
        if (offset > page.State.Count) throw new InvalidDataException($"the store has lost a part of {this.GetPrimaryKeyString()}");
        page.State.AddRange(items.Skip(page.State.Count - offset));
        return page.WriteStateAsync();
    }

    public Task<byte[][]> ReadAsync(int offset) => Task.FromResult(page.State.Skip(offset).ToArray());

    public async Task<bool> DeleteAsync()
    {
        DeactivateOnIdle();
        if (!page.RecordExists) return false;
        await page.ClearStateAsync();
        return true;
    }
}
