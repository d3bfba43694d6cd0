namespace Faultline.Internet.Offload;

/// <summary>The events of devices.</summary>
internal static class OffloadEvents
{
    /// <summary>A user has spoken.</summary>
    public const string Clip = "recordings";

    /// <summary>A recording went to a second server.</summary>
    public const string Hedge = "recordings sent to a second server";

    /// <summary>The energy that a recording has cost its device; the index is the energy in millijoules.</summary>
    public const string Energy = "millijoules for a recording";

    /// <summary>A user sees the first words while the recording is still being uploaded; they follow this text.</summary>
    public const string Words = "first words: ";

    public static void Tell(NodeContext context, string what, long count = 1) =>
        context.Emit(new NodeEvent(NodeEventKind.Counted, count, Text: what));
}
