using System.CommandLine;
using System.Diagnostics;
using Faultline.App.Screens;
using Faultline.Web;
using Faultline.Workbench;
using Faultline.Workbench.Scenarios;

namespace Faultline.App.Commands;

/// <summary><c>faultline web</c>: the workbench in the browser.</summary>
internal static class WebCommand
{
    public const string Help = "Take the course, and break systems by hand in the browser.";

    public static Command Create()
    {
        var port = CommandOption.Create<int>("--port", "PORT", "Port on 127.0.0.1 (default: any free port)");
        var link = CommandArgument.ZeroOrOne("link", "A copied link to a run, or a scenario file (*.yaml), which may name programs");
        var quiet = CommandOption.Switch("--no-open", "Print the address without opening a browser");
        var data = ClusterCommand.DataOption();
        var command = new ServiceCommand("web", Help)
        {
            link, port, data, quiet,
        };
        command.SetAction((parsed, cancellation) =>
            ServeAsync(parsed.GetValue(port), parsed.GetValue(data)!, parsed.GetValue(link), !parsed.GetValue(quiet), cancellation));
        return command;
    }

    private static async Task<int> ServeAsync(int port, string data, string? link, bool opens, CancellationToken cancellation)
    {
        if (port is < 0 or > 65_535) throw new BadInputException($"--port cannot be {port}: give 1 to 65535, or leave it out");
        var run = link?.IndexOf('#', StringComparison.Ordinal) switch
        {
            null => null,
            < 0 when Scenario.IsFile(link) =>
                WebWorkbench.LinkTo(Scenario.Read(File.Exists(link) ? Path.GetFullPath(link) : link)),
            < 0 => throw new BadInputException($"\"{link}\" is not a link to a run: copy it again with \"Copy link\""),
            { } start => link[start..],
        };
        var cluster = new ClusterAccess { Folder = data, Command = Self.Command };
        await using var web = await WebWorkbench.StartAsync(port, cluster, cancellation).ConfigureAwait(false);
        var address = $"{new Uri(web.Address, run is null ? "/lessons" : "/run")}{web.Address.Query}{run}";
        Terminal.Line($"The workbench is at {address}");
        Terminal.Line("Press Ctrl-C to stop it.");
        if (opens && !WebWorkbench.IsRestarted) Open(address);
        await Task.Delay(Timeout.Infinite, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return ExitCode.Held;
    }

    /// <summary>Opens an address in the user's browser, if there is a desktop.</summary>
    public static void Open(string address)
    {
        var hasDesktop = !OperatingSystem.IsLinux() || Environment.GetEnvironmentVariable("DISPLAY") is { Length: > 0 }
            || Environment.GetEnvironmentVariable("WAYLAND_DISPLAY") is { Length: > 0 };
        if (!hasDesktop) return;
        try
        {
            using var browser = Process.Start(new ProcessStartInfo(address) { UseShellExecute = true });
        }
        catch (System.ComponentModel.Win32Exception)
        {
            // There is none, and the address is printed.
        }
    }
}
