using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Faultline.Runtime.Security;
using Faultline.Runtime.Transport;

namespace Faultline.Runtime.Control;

/// <summary>Sends operators' requests to the nodes of a cluster, on the nodes' own port.</summary>
/// <param name="nodes">The nodes and their addresses.</param>
/// <param name="credentials">The operators' certificate; null for unencrypted connections.</param>
public sealed class Operators(IReadOnlyDictionary<NodeId, EndPoint> nodes, Credentials? credentials)
{
    private const int MaxAnswerBytes = 8 << 20;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<NodeId, string> _silences = [];

    /// <summary>Gets the reason why a node did not answer the last request.</summary>
    /// <param name="node">The node.</param>
    /// <returns>The reason; null if it has answered, or was not asked.</returns>
    public string? SilenceOf(NodeId node) => _silences.GetValueOrDefault(node);

    /// <summary>Gets the status of a node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>The status; null if the node does not answer.</returns>
    public async Task<NodeStatus?> StatusAsync(NodeId node, CancellationToken cancellation) =>
        await TryAskAsync(node, new AskStatus(), cancellation).ConfigureAwait(false) as NodeStatus;

    /// <summary>Gets the detailed status of a node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>The details; null if the node does not answer, or runs version 0.1.0, which does not support them.</returns>
    public async Task<NodeDetails?> DetailsAsync(NodeId node, CancellationToken cancellation) =>
        await TryAskAsync(node, new AskDetails(), cancellation).ConfigureAwait(false) as NodeDetails;

    /// <summary>Injects a fault into the connection from one node to another.</summary>
    /// <param name="node">The sending node.</param>
    /// <param name="peer">The receiving node.</param>
    /// <param name="fault">The fault; null heals it.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>True if the node has answered.</returns>
    public async Task<bool> SetLinkAsync(NodeId node, NodeId peer, LinkFault? fault, CancellationToken cancellation)
    {
        fault ??= new LinkFault();
        var order = new SetLink(
            peer, fault.IsCut, fault.IsDeaf, fault.LossPerMillion, fault.CopiesPerMillion, fault.LeastDelay.Ticks, fault.MostDelay.Ticks);
        return await TryAskAsync(node, order, cancellation).ConfigureAwait(false) is OrderDone;
    }

    /// <summary>Limits the size of a node's files.</summary>
    /// <param name="node">The node.</param>
    /// <param name="bytes">The limit in bytes; null for none.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>True if the node has answered.</returns>
    public async Task<bool> SetQuotaAsync(NodeId node, long? bytes, CancellationToken cancellation) =>
        await TryAskAsync(node, new SetQuota(bytes ?? long.MaxValue), cancellation).ConfigureAwait(false) is OrderDone;

    /// <summary>Stops a node gracefully.</summary>
    /// <param name="node">The node.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>True if the node has answered.</returns>
    public async Task<bool> StopAsync(NodeId node, CancellationToken cancellation) =>
        await TryAskAsync(node, new StopNode(), cancellation).ConfigureAwait(false) is OrderDone;

    /// <summary>Copies a consistent snapshot of a node's files while it serves clients.</summary>
    /// <param name="node">The node.</param>
    /// <param name="open">Creates the copy of a file with the given name.</param>
    /// <param name="cancellation">Cancels the copy.</param>
    /// <returns>The log index up to which all entries in the files are known to be decided.</returns>
    /// <exception cref="IOException">The node does not answer, has stopped, or runs version 0.1.0, which does not support it.</exception>
    public async Task<long> CopyFilesAsync(NodeId node, Func<string, Stream> open, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(open);
        var connection = await ConnectAsync(node, cancellation).ConfigureAwait(false);
        await using (connection.ConfigureAwait(false))
        {
            if (await AskAsync(connection, new HoldFiles(), cancellation).ConfigureAwait(false) is not FilesHeld held)
                throw new IOException($"{node} cannot copy its files");
            for (var file = 0; file < held.Names.Length; file++)
            {
                var copy = open(held.Names[file]);
                await using (copy.ConfigureAwait(false))
                {
                    for (var offset = 0L; offset < held.Lengths[file];)
                    {
                        var order = new AskFilePart(held.Number, file, offset);
                        var answer = await AskAsync(connection, order, cancellation).ConfigureAwait(false);
                        if (answer is not FilePart { Bytes: { Length: > 0 } part })
                            throw new IOException($"{node} no longer holds the files: another has begun to copy them");
                        await copy.WriteAsync(part, cancellation).ConfigureAwait(false);
                        offset += part.Length;
                    }
                }
            }

            return held.CommitIndex;
        }
    }

    private async Task<ControlMessage?> TryAskAsync(NodeId node, ControlMessage order, CancellationToken cancellation)
    {
        try
        {
            var answer = await AskAsync(node, order, cancellation).ConfigureAwait(false);
            _silences.TryRemove(node, out _);
            return answer;
        }
        catch (Exception error) when (error is IOException or SocketException or AuthenticationException
            || (error is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            _silences[node] = error is OperationCanceledException
                ? $"nothing came within {MaxWait.TotalSeconds:0} s"
                : error.Message.TrimEnd('.');
            return null;
        }
    }

    private async Task<ControlMessage> AskAsync(NodeId node, ControlMessage order, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(MaxWait);
        var connection = await ConnectAsync(node, limit.Token).ConfigureAwait(false);
        await using (connection.ConfigureAwait(false)) return await AskAsync(connection, order, limit.Token).ConfigureAwait(false);
    }

    private Task<Stream> ConnectAsync(NodeId node, CancellationToken cancellation) =>
        Hello.ConnectAsync(nodes[node], Identity.Operator, Identity.From(node), credentials, cancellation);

    /// <summary>Gives an order on a connection and waits for its answer.</summary>
    private static async Task<ControlMessage> AskAsync(Stream connection, ControlMessage order, CancellationToken cancellation)
    {
        var bytes = ControlMessage.Encode(order);
        var frame = new byte[Frame.HeadBytes + bytes.Length];
        Frame.WriteHead(frame, default, default, bytes.Length);
        bytes.CopyTo(frame, Frame.HeadBytes);
        await connection.WriteAsync(frame, cancellation).ConfigureAwait(false);
        var head = new byte[Frame.HeadBytes];
        await connection.ReadExactlyAsync(head, cancellation).ConfigureAwait(false);
        Frame.TryRead(head, MaxAnswerBytes, out _, out var length);
        var answer = new byte[length - Frame.HeadBytes];
        await connection.ReadExactlyAsync(answer, cancellation).ConfigureAwait(false);
        return ControlMessage.TryDecode(answer, out var message) ? message : throw new FrameException("the answer cannot be read");
    }
}
