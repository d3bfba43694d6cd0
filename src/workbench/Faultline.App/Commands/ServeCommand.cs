using System.CommandLine;
using System.Net;
using System.Threading.Channels;
using Faultline.App.Screens;
using Faultline.Serving;
using Faultline.Workbench;
using Faultline.Workbench.Files;

namespace Faultline.App.Commands;

/// <summary><c>faultline serve</c>: a system that other programs use over its real protocol.</summary>
internal static class ServeCommand
{
    public const string Help = "Serve a system on this machine over its real protocol.";

    public static Command Create()
    {
        var system = new Argument<string>("system") { Description = $"System to serve ({Names})" };
        var files = CommandArgument.ZeroOrMore(
            "files", "Files with what it serves: zone files for dns, servers of other domains for mail (default: generated data)");
        var port = CommandOption.Create<int?>("--port", "PORT", "Port, 0 for any free one (default: the system's own)");
        var listen = CommandOption.Create<string>("--listen", "ADDRESS",
            "Address on which users reach it (default: 127.0.0.1, this machine only)", IPAddress.Loopback.ToString());
        var nodes = CommandOption.Create<int?>("--nodes", "N", "Number of nodes (default: the system's own)");
        var set = CommandOption.Create<string[]>(
            "--set", "NAME=VALUE", "Set an option of the system; may be repeated (see `faultline list SYSTEM`)", []);
        var command = new ServiceCommand("serve", Help)
        {
            system, files, port, listen, nodes, set,
        };
        command.SetAction((parsed, cancellation) =>
        {
            var name = parsed.GetValue(system)!;
            var served = ServedSystem.All.FirstOrDefault(one => one.Name == name) ?? throw new BadInputException(
                SystemRegistry.All.Any(one => one.Name == name)
                    ? $"{name} has no protocol that other programs know: start it with `faultline cluster up {name}`, or serve {Names}"
                    : $"there is no system \"{name}\" to serve: there are {Names}");
            if (parsed.GetValue(port) is { } number) _ = OptionValues.InRange(number, 0, ushort.MaxValue, port.Name);
            var address = OptionValues.Address(parsed.GetValue(listen), listen.Name);
            return ServeAsync(
                served,
                new ServeRequest(
                    parsed.GetValue(port) ?? served.DefaultPort, address, parsed.GetValue(nodes),
                    ClusterCommand.Options(parsed.GetValue(set)!), parsed.GetValue(files)!),
                cancellation);
        });
        return command;
    }

    private static string Names => string.Join(", ", ServedSystem.All.Select(static system => system.Name));

    private static async Task<int> ServeAsync(ServedSystem system, ServeRequest request, CancellationToken cancellation)
    {
        await using var running = request.Files.Count == 0
            ? system.Start(request)
            : InputFile.WithinMemory(string.Join(" with ", request.Files), () => system.Start(request));
        var table = new PlainTable("server", "node", "address");
        foreach (var served in running.Addresses)
            table.Add(served.What, served.Node.IsNone ? "" : $"{served.Node}", served.Address.ToString());
        table.Write();
        Terminal.Line($"Try: {running.Example}");
        if (running.Restarts is { } restarts)
        {
            Terminal.Line("Type `kill n1` to kill a node, and `start n1` to start it again.");
            if (restarts.Hint.Length > 0) Terminal.Line(restarts.Hint);
            _ = ShowAsync(restarts.News, cancellation);
            if (!IsInBackground()) _ = Task.Run(() => ObeyAsync(running, cancellation), cancellation);
        }

        Terminal.Line("Press Ctrl-C to stop it.");
        await StoppableCommand.ServeAsync(running.Failed, time: null, cancellation).ConfigureAwait(false);
        return ExitCode.Held;
    }

    /// <summary>A job in the background of a shell is suspended if it reads from the terminal.</summary>
    private static bool IsInBackground()
    {
        const string status = "/proc/self/stat";
        const int ownGroup = 2, foregroundGroup = 5;
        if (Console.IsInputRedirected || !File.Exists(status)) return false;
        var fields = File.ReadAllText(status).Split(") ")[^1].Split(' ');
        return fields[ownGroup] != fields[foregroundGroup];
    }

    private static async Task ShowAsync(ChannelReader<string> news, CancellationToken cancellation)
    {
        await foreach (var line in news.ReadAllAsync(cancellation).ConfigureAwait(false)) Terminal.Line(line);
    }

    /// <summary>Executes the commands that the user types. Without a terminal or a pipe there are none.</summary>
    private static async Task ObeyAsync(RunningSystem running, CancellationToken cancellation)
    {
        while (await Console.In.ReadLineAsync(cancellation).ConfigureAwait(false) is { } line)
            if (line.Length > 0 && await running.DoAsync(line).ConfigureAwait(false) is { } answer)
                Terminal.Line(answer);
    }
}
