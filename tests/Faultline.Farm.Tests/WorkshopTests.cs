using Faultline.Farm.Working;

namespace Faultline.Farm.Tests;

/// <summary>Workers that share a folder.</summary>
public sealed class WorkshopTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>In containers, each worker is process 1.</summary>
    [Fact]
    public async Task A_job_is_kept_as_long_as_its_worker_also_if_another_has_the_same_process_id()
    {
        var job = new Job
        {
            Format = Job.CurrentFormat,
            Title = "",
            Build = "",
            Arguments = [],
            Files = [],
            Order = "",
            Runs = 1,
        };
        using var one = new Workshop(coordinator: null!, _folder);
        using var other = new Workshop(coordinator: null!, _folder);
        var kept = Path.Combine(await one.PrepareAsync(job, CancellationToken.None), "kept");
        await File.WriteAllTextAsync(kept, "");

        await other.PrepareAsync(job, CancellationToken.None);
        Assert.True(File.Exists(kept));

        one.Dispose();
        await other.PrepareAsync(job, CancellationToken.None);
        Assert.False(File.Exists(kept));
    }
}
