using System.Globalization;
using System.Net;
using Faultline.Internet.Offload;
using Faultline.Runtime;

namespace Faultline.Serving.Offload;

/// <summary>
/// Recognition servers and thin clients on this machine. A program that sends a sound file to a device gets its text back.
/// </summary>
internal sealed class ServedOffload : ServedSystem
{
    /// <summary>The number of recordings recognized at once.</summary>
    private const int Devices = 4;

    public override string Name => "offload";

    public override int DefaultPort => 8060;

    public override RunningSystem Start(ServeRequest request)
    {
        PocketSphinx.Require();
        if (request.Files is [var file, ..])
            throw new SetupException($"offload needs no files: start it without {file}, then send sound files to it");
        var system = new OffloadSystem(Devices);
        var servers = request.Nodes ?? system.DefaultNodes;
        if (servers < 1 || servers + Devices > system.MostNodes)
            throw new SetupException($"{servers} servers are not possible: offload runs with 1 to {system.MostNodes - Devices}");
        var cluster = CreateCluster(system, servers + Devices, 1, request.Options);
        using var sockets = new OpenSockets<SpeechSockets>();
        foreach (var node in cluster.Nodes)
        {
            var port = sockets.Values.FirstOrDefault()?.Address.Port ?? 0;
            sockets.Add(node, new SpeechSockets(node, system.Codec, port));
        }

        var devices = sockets.Skip(servers).Select(static pair => (pair.Key, pair.Value)).ToArray();
        var page = new SpeechPage(new IPEndPoint(request.Address, request.Port), devices);
        devices[0].Value.Page = page;
        var addresses = new List<ServedAddress> { new("sound files (HTTP)", page.Address) };
        foreach (var (node, opened) in sockets.Take(servers))
            addresses.Add(new ServedAddress($"server {node}", opened.Address) { Node = node });
        var example = string.Create(CultureInfo.InvariantCulture, $"curl --data-binary @FILE.wav http://{page.Address}");

        // The devices stand for the user's own phone.
        var restarts = Restarts.Plain(node => new SpeechSockets(node, system.Codec, sockets[node].Address.Port));
        restarts = restarts with { Nodes = [.. cluster.Nodes.Take(servers)] };
        return sockets.Start(system, cluster, addresses, example, restarts);
    }
}
