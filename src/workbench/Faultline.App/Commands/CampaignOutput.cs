using System.CommandLine;
using System.Text;
using Faultline.App.Screens;
using Faultline.Reports;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;

namespace Faultline.App.Commands;

/// <summary>
/// Runs a campaign, and writes its report however it ends: a page, a summary in Markdown, and JUnit's XML.
/// </summary>
internal static class CampaignOutput
{
    public static Option<string?> JUnitOption() =>
        CommandOption.Create<string?>(
            "--junit", "FILE", "File for the result as JUnit XML, with a test for each guarantee");

    /// <summary>Gets the path of the page.</summary>
    public static string PageOf(RunRequest request) =>
        Path.Combine(ResultFolder.PathOf(request.Out, request.FolderName("campaign")), "campaign.html");

    /// <summary>Deletes an earlier JUnit file, which CI would take for the result if there is no new one.</summary>
    public static void DeleteJUnit(string? path)
    {
        try
        {
            if (File.Exists(path)) File.Delete(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException($"{path} cannot be replaced: give --junit another file", error);
        }
    }

    public static async Task RunAsync(
        RunRequest request, CampaignSource source, FarmChoice? farm, ProgressLine line, CancellationToken cancellation)
    {
        StoppableCommand.SavesResults = true;
        var tally = source.Tally;
        try
        {
            using (line) source.Run(farm, cancellation);
        }
        finally
        {
            // The quickest files come first: whoever has stopped the command may soon kill it.
            tally.WallTime = Waited.AtLeast(tally.WallTime);
            WriteJUnit(request, tally);
            Write(Path.ChangeExtension(PageOf(request), ".md"), CampaignFiles.Summary(tally));
            using var html = new StringWriter();
            await HtmlReport.RenderAsync(tally, html, CancellationToken.None).ConfigureAwait(false);
            Write(PageOf(request), Mask.Markup(html.ToString()));
        }
    }

    public static void WriteJUnit(RunRequest request, CampaignTally tally)
    {
        if (request.JUnit is { } path) Write(path, CampaignFiles.JUnit(tally));
    }

    private static void Write(string path, string text) =>
        RunFolder.WriteFile(path, output => output.Write(Encoding.UTF8.GetBytes(text)));
}
