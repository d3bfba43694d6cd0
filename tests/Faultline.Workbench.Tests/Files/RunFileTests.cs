using Faultline.Workbench.Files;

namespace Faultline.Workbench.Tests.Files;

public sealed class RunFileTests
{
    [Theory]
    [InlineData("\"soon\"")]
    [InlineData("\"2025-13-45T00:00:00Z\"")]
    public void A_malformed_date_gets_an_example(string date)
    {
        var text = $$"""{ "settings": { "date": {{date}} } }""";

        var error = Assert.Throws<BadInputException>(() => RunFile.Parse(text, "run.json"));

        Assert.Contains("date must be a date and a time, such as", error.Message);
    }
}
