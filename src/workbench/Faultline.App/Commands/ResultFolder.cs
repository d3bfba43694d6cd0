using System.Net.Sockets;
using Faultline.App.Screens;
using Faultline.Workbench.Files;

namespace Faultline.App.Commands;

/// <summary>Chooses the folder for a command's result: the one that the user names, or one in <c>faultline-out</c>, without losing earlier
/// results.</summary>
internal static class ResultFolder
{
    /// <summary>Finds the folder. An earlier result in <c>faultline-out</c> is moved aside, and the user is told where it is.</summary>
    /// <param name="named">The folder that the user named, whose files are overwritten; null for the default.</param>
    /// <param name="usual">The usual folder's name in <c>faultline-out</c>.</param>
    /// <param name="traceHash">The run's trace hash, if it has one: a repeated run replaces its earlier result.</param>
    public static RunFolder Of(string? named, string usual, string? traceHash = null)
    {
        if (named is not null) return new RunFolder(named);
        var folder = new RunFolder(PathOf(null, usual));
        if (folder.MakeRoom(traceHash) is { } aside) Words.Note($"the result before this one is now in {aside}");
        return folder;
    }

    /// <summary>Waits until no other command uses a folder, and then keeps others waiting.</summary>
    /// <remarks>The lock is a socket with an abstract name: programs cannot see it, and it leaves nothing.</remarks>
    /// <returns>Releases it; null where there are no such names.</returns>
    public static async Task<IDisposable?> ReserveAsync(string folder, CancellationToken cancellation)
    {
        if (!OperatingSystem.IsLinux() || folder.Contains('\0', StringComparison.Ordinal)) return null;
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        var name = new UnixDomainSocketEndPoint($"\0faultline-out-{StableHash.Of(path):x16}");
        for (var isFirst = true; ; isFirst = false)
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                socket.Bind(name);
                return socket;
            }
            catch (SocketException error)
            {
                socket.Dispose();
                if (error.SocketErrorCode != SocketError.AddressAlreadyInUse) return null;
            }

            if (isFirst) Words.Note($"waiting for another run that writes to {folder}; give each its own --out");
            await Task.Delay(100, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Gets the path that <see cref="Of"/> chooses, without moving anything.</summary>
    public static string PathOf(string? named, string usual) => named ?? Path.Combine("faultline-out", usual);
}
