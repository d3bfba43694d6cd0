namespace Faultline.Systems.Chat;

/// <summary>The limits of a chat. All replicas must use the same limits.</summary>
/// <param name="MessageCharacters">The maximum length of a message in UTF-16 code units.</param>
/// <param name="PostBurst">The number of messages that a user can post at once after a pause.</param>
/// <param name="PostInterval">The number of milliseconds after which a user can post one more message.</param>
public sealed record ChatLimits(int MessageCharacters = 4_000, int PostBurst = 20, int PostInterval = 100)
{
    /// <summary>The maximum length of user and room names.</summary>
    public const int NameCharacters = 32;

    /// <summary>The maximum length of password hashes and token digests.</summary>
    public const int SecretCharacters = 256;

    /// <summary>The maximum number of users, and of rooms.</summary>
    public const int Max = 100_000;

    /// <inheritdoc cref="Max"/>
    [Obsolete("Use Max.")]
    public const int Most = Max;

    /// <summary>The maximum number of messages per page.</summary>
    public const int PageMessages = 200;

    /// <summary>The maximum number of valid tokens per user. A new one invalidates the oldest.</summary>
    public const int TokensOfUser = 8;

    /// <summary>The number of clients per user whose last message is remembered.</summary>
    public const int ClientsOfUser = 16;

    /// <summary>The options for users.</summary>
    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("message-characters", "4000", "maximum length of a message in characters"),
        new("post-burst", "20", "maximum burst of messages per user"),
        new("post-interval", "100", "interval at which a user may post in the long run, in milliseconds"),
    ];

    /// <summary>Whether a text is a valid user or room name.</summary>
    /// <param name="name">The text.</param>
    /// <returns>True if it is.</returns>
    public static bool IsName(string? name) =>
        name is { Length: > 0 and <= NameCharacters } && name.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.');

    /// <summary>Whether a text is a valid password hash or token digest.</summary>
    /// <param name="secret">The text.</param>
    /// <returns>True if it is.</returns>
    public static bool IsSecret(string? secret) => secret is { Length: > 0 and <= SecretCharacters };

    /// <summary>Limits a time to the years 1970 to 9999.</summary>
    /// <param name="at">The time in milliseconds since 1970, which may be any number.</param>
    /// <returns>The time in milliseconds since 1970.</returns>
    public static long TimeOf(long at) => Math.Clamp(at, 0, 253_402_300_799_999);

    /// <summary>Whether a text is a valid message.</summary>
    /// <param name="text">The text.</param>
    /// <returns>True if it is.</returns>
    public bool IsMessage(string? text) => text is { Length: > 0 } && text.Length <= MessageCharacters;

    /// <summary>Takes the cost of a message from a user's token bucket.</summary>
    /// <remarks>
    /// Times come from several servers' clocks. One that steps back gives nothing, so two clocks that are apart give no more credit than
    /// that with each change between them, and a clock that is far ahead locks nobody out for longer than until the next message.
    /// </remarks>
    /// <param name="credit">The unused credit in milliseconds.</param>
    /// <param name="creditAt">When the credit was computed.</param>
    /// <param name="at">When the message is posted.</param>
    /// <returns>Whether the credit is sufficient, and what is left.</returns>
    public (bool IsEnough, long Left) Spend(long credit, long creditAt, long at)
    {
        var most = (long)PostBurst * PostInterval;
        if (at > creditAt) credit = at - creditAt >= most ? most : Math.Min(most, credit + at - creditAt);
        return credit < PostInterval ? (false, credit) : (true, credit - PostInterval);
    }

    /// <inheritdoc cref="From"/>
    [Obsolete("Use From.")]
    public static ChatLimits Of(SystemOptions options) => From(options);

    /// <summary>Creates limits from options.</summary>
    /// <param name="options">The options.</param>
    /// <returns>The limits.</returns>
    /// <exception cref="ArgumentException">An option is out of range; the message is for users.</exception>
    public static ChatLimits From(SystemOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return new ChatLimits(
            options.Number("message-characters", 1, 1_000_000), options.Number("post-burst", 1, 1_000_000),
            options.Number("post-interval", 1, 3_600_000));
    }
}
