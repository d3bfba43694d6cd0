using System.CommandLine;
using Faultline.Workbench;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary>The options that choose a part of a run.</summary>
internal static class WindowOptions
{
    public static (Option<string?> From, Option<string?> Until) Create() => (
        new("--from") { Description = "Start of the part, such as 12.5s (default: start of the run)", HelpName = "TIME" },
        new("--until") { Description = "End of that part (default: end of the run)", HelpName = "TIME" });

    public static TraceWindow Read(ParseResult parsed, Option<string?> from, Option<string?> until)
    {
        var window = new TraceWindow(Time(parsed, from) ?? TimeSpan.Zero, Time(parsed, until) ?? TimeSpan.MaxValue);
        return window.Until < window.From ? throw new BadInputException("--until must be after --from") : window;
    }

    private static TimeSpan? Time(ParseResult parsed, Option<string?> option) =>
        OptionValues.Time(parsed, option, static time => time >= TimeSpan.Zero);
}
