using System.CommandLine;
using System.Text;
using Faultline.Reports;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;

namespace Faultline.App.Commands;

/// <summary>
/// Writes the report of a campaign or a search: a page, a summary in Markdown, and JUnit's XML on request.
/// </summary>
internal static class CampaignOutput
{
    public static Option<string?> JUnitOption() =>
        CommandOption.Create<string?>(
            "--junit", "FILE", "File for the result as JUnit XML, with a test for each guarantee");

    /// <summary>Gets the path of the page.</summary>
    public static string PageOf(RunRequest request) =>
        Path.Combine(ResultFolder.PathOf(request.Out, request.FolderName("campaign")), "campaign.html");

    public static async Task WriteAsync(RunRequest request, CampaignTally tally)
    {
        using var html = new StringWriter();
        await HtmlReport.RenderAsync(tally, html, CancellationToken.None).ConfigureAwait(false);
        Write(PageOf(request), html.ToString());
        Write(Path.ChangeExtension(PageOf(request), ".md"), CampaignFiles.Summary(tally));
        WriteJUnit(request, tally);
    }

    public static void WriteJUnit(RunRequest request, CampaignTally tally)
    {
        if (request.JUnit is { } path) Write(path, CampaignFiles.JUnit(tally));
    }

    private static void Write(string path, string text) =>
        RunFolder.WriteFile(path, output => output.Write(Encoding.UTF8.GetBytes(text)));
}
