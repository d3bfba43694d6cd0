using System.Text.RegularExpressions;

namespace Faultline.Workbench.Tests.Repository;

/// <summary>The form of Markdown files.</summary>
public sealed partial class PageTests
{
    private const int MaxWidth = 120;

    private static readonly string[] Folders =
        ["docs", "src", "apps", "samples", "skills", "systems", "scenarios", "labs", "examples", "findings", "eng"];

    public static TheoryData<string> Pages =>
        [.. Folders.SelectMany(static folder => Checkout.Files(folder, ".md"))
            .Concat(Directory.GetFiles(Checkout.Root, "*.md"))

            // A tool prescribes the form of these.
            .Where(static path => !Path.GetFileName(path).StartsWith("AnalyzerReleases", StringComparison.Ordinal))
            .Select(static path => Path.GetRelativePath(Checkout.Root, path))];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Text_ends_at_the_same_width_everywhere(string page) => Assert.Empty(TooWide(File.ReadLines(Path.Combine(Checkout.Root, page))));

    [Theory]
    [MemberData(nameof(Pages))]
    public void Every_link_leads_to_a_file_and_its_heading(string page)
    {
        var path = Path.Combine(Checkout.Root, page);

        Assert.All(Link().Matches(ProseOf(path)), link =>
        {
            var (file, anchor) = (link.Groups["file"].Value, link.Groups["anchor"].Value);
            var target = file.Length == 0 ? path : Path.GetFullPath(file, Path.GetDirectoryName(path)!);
            Assert.True(Path.Exists(target), $"there is no {file}");
            if (anchor.Length > 0) Assert.Contains(anchor, AnchorsOf(target));
        });
    }

    [Fact]
    public void A_line_is_too_wide_only_where_it_could_have_been_broken()
    {
        var word = new string('a', 70);
        var command = string.Concat(Enumerable.Repeat("code ", 30));

        Assert.Equal([1, 3], TooWide([$"{word} {word}", $"- {word}{word}", $"- {word} {word}", $"`{command}`", $"| {word} {word} |", $"    {command}"]));
        Assert.Empty(TooWide(["```", $"{word} {word}", "```"]));
    }

    /// <summary>Tables, headings, pictures and code have lines of their own, and a link or a command in quotes stays in one piece.</summary>
    private static IEnumerable<int> TooWide(IEnumerable<string> lines)
    {
        var isCode = false;
        foreach (var (number, line) in lines.Index())
        {
            var text = line.TrimStart();
            if (text.StartsWith("```", StringComparison.Ordinal)) isCode = !isCode;
            if (isCode || line.Length <= MaxWidth || text[0] is '|' or '#' or '<' or '!' || line.StartsWith("    ", StringComparison.Ordinal)) continue;
            var words = Code().Replace(line, static code => new string('x', code.Length));
            var first = ListItem().Match(words).Length;
            if (words.LastIndexOf(' ', MaxWidth) >= first) yield return number + 1;
        }
    }

    private static string ProseOf(string path) => CodeBlock().Replace(File.ReadAllText(path), "");

    private static IEnumerable<string> AnchorsOf(string path) => Heading().Matches(ProseOf(path)).Select(
        static heading => Punctuation().Replace(heading.Groups[1].Value, "").Replace(' ', '-').ToLowerInvariant());

    [GeneratedRegex(@"\]\((?<file>[^\s:#)]*)(#(?<anchor>[^\s)]+))?\)")]
    private static partial Regex Link();

    [GeneratedRegex("^```.*?^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex("^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w -]")]
    private static partial Regex Punctuation();

    [GeneratedRegex("`[^`]*`")]
    private static partial Regex Code();

    [GeneratedRegex(@"^\s*(?:(?:[-*+]|\d+\.)\s+)?")]
    private static partial Regex ListItem();
}
