using System.Text;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Files;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Files;

/// <summary>Files as editors and shells of all systems save them.</summary>
public sealed class InputFileTests : IDisposable
{
    private readonly string _path = Path.Combine(Directory.CreateTempSubdirectory("faultline-").FullName, "file.YAML");

    public static TheoryData<string, byte[]> Spellings => new()
    {
        { "UTF-8", [] },
        { "UTF-8", [0xEF, 0xBB, 0xBF] },
        { "UTF-16", [0xFF, 0xFE] },
        { "UTF-16BE", [0xFE, 0xFF] },
    };

    public void Dispose() => Directory.Delete(Path.GetDirectoryName(_path)!, recursive: true);

    [Theory]
    [MemberData(nameof(Spellings))]
    public void A_scenario_and_a_cluster_read_the_same_in_each_encoding(string encoding, byte[] mark)
    {
        Write(Encoding.GetEncoding(encoding), mark, "system: kv-paxos\r\nsummary: für alle 漢\r\n");
        Assert.Equal("für alle 漢", Scenario.Read(_path).Summary);

        Write(Encoding.GetEncoding(encoding), mark, "system: kv-paxos\r\nnodes: {n1: 127.0.0.1:7101}\r\nkeys: Zoë\r\n");
        Assert.EndsWith("Zoë", ClusterFile.Read(_path, ofNode: false).Keys, StringComparison.Ordinal);
    }

    [Fact]
    public void Another_encoding_is_refused_by_name_with_the_line()
    {
        Write(Encoding.Latin1, [], "system: kv-paxos\nsummary: für alle\n");
        Assert.EndsWith("file.YAML, line 2: the byte FC is not UTF-8, but as in Windows-1252 or Latin-1: save the file as UTF-8", Refused());

        Write(Encoding.Unicode, [], "system: kv-paxos\n");
        Assert.EndsWith("file.YAML is UTF-16 without a byte-order mark: save it as UTF-8", Refused());
    }

    [Theory]
    [InlineData(new byte[] { 0x1F, 0x8B, 8 }, "is compressed with gzip: unpack it first")]
    [InlineData(new byte[] { 0x50, 0x4B, 3, 4 }, "is a ZIP archive: unpack it, and give the file in it")]
    public void A_packed_file_is_refused_as_such(byte[] start, string words)
    {
        Write(Encoding.Latin1, start, "für");

        Assert.EndsWith($"file.YAML {words}", Refused());
    }

    [Fact]
    public void A_folder_is_refused_as_such()
    {
        var folder = Path.GetDirectoryName(_path)!;

        Assert.Equal(
            $"{folder} is a directory: give a file",
            Assert.Throws<BadInputException>(() => InputFile.ReadText(folder)).Message);
    }

    private string Refused() => Assert.Throws<BadInputException>(() => InputFile.ReadText(_path)).Message;

    private void Write(Encoding encoding, byte[] mark, string text) => File.WriteAllBytes(_path, [.. mark, .. encoding.GetBytes(text)]);
}
