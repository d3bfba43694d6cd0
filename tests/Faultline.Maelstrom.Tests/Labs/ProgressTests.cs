using Faultline.Maelstrom.Labs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Labs;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>The points of a grading are found again for the page of the lessons.</summary>
public sealed class ProgressTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("faultline-lab").FullName;

    [Fact]
    public void The_best_solution_of_each_lab_counts()
    {
        Save("", ChatLab.Lab, points: 2);
        Save("second-try", ChatLab.Lab, points: 5);
        Save("store", PaxosLab.Lab, points: 0);

        Assert.Equal(new Dictionary<string, int> { ["chat"] = 5, ["paxos"] = 0 }, LabProgress.Find(_directory));
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1]")]
    [InlineData("{\"lab\":\"chat\",\"poi")]
    [InlineData("{\"lab\":\"chat\"}")]
    [InlineData("{\"lab\":null,\"points\":1}")]
    [InlineData("{\"lab\":\"raft\",\"points\":1}")]
    [InlineData("{\"lab\":\"chat\",\"points\":1.5}")]
    [InlineData("{\"lab\":\"chat\",\"points\":99}")]
    public void A_damaged_file_counts_as_no_grading(string text)
    {
        OutputOf("chat").WriteText("points.json", file => file.Write(text));

        Assert.Empty(LabProgress.Find(_directory));
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private RunFolder OutputOf(string solution) => new(Path.Combine(_directory, solution, "faultline-out", "grade"));

    private void Save(string solution, Lab lab, int points) =>
        LabProgress.Save(OutputOf(solution), new LabResult(lab, lab.Stages, Seed: 1, points, Failure: null));
}
