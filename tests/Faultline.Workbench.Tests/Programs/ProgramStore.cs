using Faultline.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>The files of a small store in Python, with two clients.</summary>
internal sealed class ProgramStore : IDisposable
{
    /// <summary>Keeps a value; with the argument old, readers always get the first one.</summary>
    private const string Server = """
        import socket, sys
        values, listener = ["0"], socket.create_server(("", 80))
        while True:
            connection, peer = listener.accept()
            with connection:
                request = connection.makefile().read()
                if request: values.append(request)
                connection.sendall(values[0 if "old" in sys.argv else -1].encode())
        """;

    /// <summary>Writes and reads, by itself or as a script says, and prints that.</summary>
    private const string Client = """
        import json, socket, sys, time
        def ask(f, value, request):
            print(json.dumps({"process": 1, "type": "invoke", "f": f, "value": value}), flush=True)
            with socket.create_connection(("store", 80)) as connection:
                connection.sendall(request.encode())
                connection.shutdown(socket.SHUT_WR)
                answer = connection.makefile().read()
            print(json.dumps({"process": 1, "type": "ok", "f": f, "value": value or answer}), flush=True)
        script = (sys.argv[2:] or ["random"])[0]
        for number, (moment, client, f) in enumerate(step.split() for step in script.split(",") if " " in step):
            if client == socket.gethostname():
                time.sleep(max(0, 1767225600 + float(moment[:-1]) - time.time()))
                ask(f, sys.argv[1] + str(number), sys.argv[1] + str(number)) if f == "write" else ask(f, None, "")
        for number in range(5 if script == "random" else 0):
            ask("write", sys.argv[1] + str(number), sys.argv[1] + str(number))
            ask("read", None, "")
            time.sleep(1)
        """;

    public string Folder { get; } = Directory.CreateTempSubdirectory("faultline-programs-").FullName;

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    public static void SkipWhereImpossible() => Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    public CompletedRun Run(string argument, string client = "python3 client.py {name}-", string ready = "port 80")
    {
        SkipWhereImpossible();
        var scenario = Write(argument, client, ready);
        return Runner.Run(
            RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions { Cancellation = TestContext.Current.CancellationToken });
    }

    public Scenario Write(string argument, string client = "python3 client.py {name}-", string ready = "port 80")
    {
        File.WriteAllText(Path.Combine(Folder, "server.py"), Server);
        File.WriteAllText(Path.Combine(Folder, "client.py"), Client);
        var file = Path.Combine(Folder, "store.yaml");
        var script = client.Contains("{script}", StringComparison.Ordinal) ? "script: { type: script, default: random, values: [read, write], summary: Steps }" : "";
        File.WriteAllText(file, $$"""
            options:
              reads: { default: new, summary: Which value readers get }
              {{script}}
            nodes:
              name: store
              command: python3 server.py{{argument}} {reads}
              ready: {{ready}}
            clients:
              count: 2
              command: {{client}}
            faults: none
            for: 20s
            """);
        return Scenario.Read(file);
    }
}
