namespace Faultline.Diagrams.Pages;

/// <summary>The style sheet and the script of a page, to be put into it.</summary>
public static class ReportAssets
{
    /// <summary>The style sheet.</summary>
    public static string Style { get; } = Read("report.css") + Read("space-time.css") + Read("log.css");

    /// <summary>The script.</summary>
    public static string Script { get; } = Read("report.js") + Read("space-time.js") + Read("log.js");

    private static string Read(string name)
    {
        using var stream = typeof(ReportAssets).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"the assembly has no resource {name}; it was built without it");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
