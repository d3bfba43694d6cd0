namespace Faultline.Programs;

/// <summary>A file that a client would have left on the user's machine.</summary>
/// <param name="Host">The client.</param>
/// <param name="Path">Its path from the root of the client's container, or else from the client's directory.</param>
/// <param name="Content">Its bytes.</param>
public sealed record WrittenFile(NodeId Host, string Path, ReadOnlyMemory<byte> Content);
