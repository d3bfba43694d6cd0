using Faultline.Model.Operations;

namespace Faultline.Systems.Sessions;

/// <summary>Creates the requests of floods.</summary>
/// <remarks>Their session was never opened: each takes its way like any other, and is refused when it is applied.</remarks>
internal static class Floods
{
    /// <summary>No machine opens a session with this number.</summary>
    private const long NoSession = -1;

    /// <summary>A write to a key-value store.</summary>
    public static SessionRequest Put(long number) => new(NoSession, -number, new KvPut("flood", "flood"));

    /// <summary>A message to a chat.</summary>
    public static SessionRequest Post(long number) => new(NoSession, -number, new ChatPost("flood", "flood", "flood", 0));
}
