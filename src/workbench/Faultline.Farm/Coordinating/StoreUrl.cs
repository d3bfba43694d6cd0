using System.Globalization;
using Npgsql;
using StackExchange.Redis;

namespace Faultline.Farm.Coordinating;

/// <summary>
/// Reads the URL of a store. A part without an effect is refused: it may be what keeps data apart or secret.
/// </summary>
/// <remarks>No error repeats a part of the URL that may belong to a password.</remarks>
internal static class StoreUrl
{
    private const int RedisPort = 6379;

    private static readonly OrderedDictionary<string, SslMode> SslModes = new(StringComparer.Ordinal)
    {
        ["disable"] = SslMode.Disable,
        ["allow"] = SslMode.Allow,
        ["prefer"] = SslMode.Prefer,
        ["require"] = SslMode.Require,
        ["verify-ca"] = SslMode.VerifyCA,
        ["verify-full"] = SslMode.VerifyFull,
    };

    /// <summary>Reads <c>postgres://USER:PASSWORD@HOST:PORT/DATABASE?sslmode=MODE&amp;sslrootcert=FILE</c>.</summary>
    /// <exception cref="FarmException">It has other parts.</exception>
    public static NpgsqlConnectionStringBuilder ReadPostgres(Uri url)
    {
        var (user, password) = UserOf(url);
        var settings = new NpgsqlConnectionStringBuilder
        {
            Host = url.IdnHost,
            Port = url.IsDefaultPort ? NpgsqlConnection.DefaultPort : url.Port,
            Username = user,
            Password = password,
            Database = DatabaseOf(url),
            GssEncryptionMode = GssEncryptionMode.Disable,
        };
        foreach (var (name, value) in ParametersOf(url))
        {
            if (name == "sslmode") settings.SslMode = SslModeOf(value);
            else if (name == "sslrootcert") settings.RootCertificate = value;
            else throw Unknown(name, "PostgreSQL takes only sslmode and sslrootcert");
        }

        if (settings.RootCertificate is not { } authority) return settings;
        if (settings.SslMode is not (SslMode.VerifyCA or SslMode.VerifyFull))
            throw new FarmException("sslrootcert in --store needs sslmode=verify-full or sslmode=verify-ca");
        return File.Exists(authority)
            ? settings
            : throw new FarmException($"there is no file {authority}: correct sslrootcert in --store");
    }

    /// <summary>Reads <c>redis://USER:PASSWORD@HOST:PORT/DATABASE</c>, or the same with <c>rediss</c>.</summary>
    /// <exception cref="FarmException">It has other parts.</exception>
    public static ConfigurationOptions ReadRedis(Uri url)
    {
        var (user, password) = UserOf(url);
        var (database, number) = (DatabaseOf(url), 0);
        if (database.Length > 0 && !int.TryParse(database, NumberStyles.None, CultureInfo.InvariantCulture, out number))
            throw new FarmException("the database in --store must be a number, as in redis://HOST/3");
        if (ParametersOf(url) is [var (name, _), ..]) throw Unknown(name, "Redis takes none, and rediss:// means TLS");
        return new ConfigurationOptions
        {
            EndPoints = { { url.IdnHost, url.IsDefaultPort ? RedisPort : url.Port } },
            Ssl = url.Scheme == "rediss",
            User = user,
            Password = password,
            DefaultDatabase = number,
        };
    }

    private static SslMode SslModeOf(string name) => SslModes.TryGetValue(name, out var mode)
        ? mode
        : throw new FarmException(
            $"sslmode in --store cannot be \"{name}\": write one of {string.Join(", ", SslModes.Keys)}");

    private static FarmException Unknown(string name, string known) =>
        new($"--store has the parameter \"{name}\", which would have no effect: {known}");

    private static (string? User, string? Password) UserOf(Uri url)
    {
        // A password with one of these signs ends the address early, and its rest then looks like other parts.
        if (url.Fragment.Length > 0 || url.PathAndQuery.Contains('@', StringComparison.Ordinal))
            throw new FarmException(
                "--store has # or @ after its address: write # / ? @ in a password as %23 %2F %3F %40");
        string?[] parts = [
            .. url.UserInfo.Split(':', 2).Select(static part => part.Length > 0 ? Uri.UnescapeDataString(part) : null)];
        return (parts[0], parts.ElementAtOrDefault(1));
    }

    private static string DatabaseOf(Uri url) => url.AbsolutePath.Trim('/') is var name && !name.Contains('/')
        ? Uri.UnescapeDataString(name)
        : throw new FarmException("--store has a path with several parts: write only the database after the address");

    private static List<(string Name, string Value)> ParametersOf(Uri url) =>
    [
        .. url.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Select(static parameter => parameter.Split('=', 2))
            .Select(static parts => (parts[0], Uri.UnescapeDataString(parts.ElementAtOrDefault(1) ?? ""))),
    ];
}
