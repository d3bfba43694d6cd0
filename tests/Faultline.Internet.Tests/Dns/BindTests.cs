using System.Diagnostics;
using System.Globalization;
using System.Net;
using Faultline.Serving;

namespace Faultline.Internet.Tests.Dns;

/// <summary>BIND as a secondary: it copies a zone from the served primary, and then its changes.</summary>
public sealed class BindTests : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-bind-").FullName;
    private readonly RunningSystem _running = ServedSystem.All.Single(static system => system.Name == "dns").Start(new ServeRequest(
        0, IPAddress.Loopback, null, new Dictionary<string, string> { ["change-every"] = "100", ["zones"] = "1", ["names"] = "20", ["refresh"] = "1" }, []));
    private Process? _named;

    [Fact, Slow]
    public void Bind_copies_a_zone_and_follows_its_changes()
    {
        var program = Programs.Find("named", "bind9");
        var port = Mail.Postfix.FreePort();
        var primary = _running.Addresses.Single(static server => server.What == "primary").Address;
        File.WriteAllText(Path.Combine(_folder, "named.conf"), Text($$"""
            options {
                directory "{{_folder}}"; pid-file none; lock-file none; session-keyfile none;
                listen-on port {{port}} { 127.0.0.1; }; listen-on-v6 { none; };
                recursion no; notify no; dnssec-validation no; min-refresh-time 1; min-retry-time 1;
            };
            controls { };
            zone "example.test" { type secondary; file "example.zone"; masterfile-format text; primaries port {{primary.Port}} { {{primary.Address}}; }; };
            """));
        _named = Process.Start(program, ["-f", "-c", Path.Combine(_folder, "named.conf")]);

        // The serial number is the third word. Only changes are written to the journal.
        var first = Until(port, static serial => serial.Length > 0);
        Until(port, serial => serial.Length > 0 && serial != first);
        Until(port, _ => File.Exists(Path.Combine(_folder, "example.zone.jnl")));

        Assert.StartsWith("10.", Dig(port, "www.example.test", "A"), StringComparison.Ordinal);
        Assert.Equal("10 www.example.test.", Dig(port, "example.test", "MX"));
    }

    public async ValueTask DisposeAsync()
    {
        if (_named is not null)
        {
            _named.Kill();
            await _named.WaitForExitAsync();
            _named.Dispose();
        }

        await _running.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static string Dig(int port, string name, string type) =>
        Programs.Run("dig", "bind9-dnsutils", "@127.0.0.1", "-p", Text($"{port}"), name, type, "+short", "+tries=1", "+time=1");

    /// <summary>Queries the serial number until it has the expected value.</summary>
    private static string Until(int port, Func<string, bool> isWanted)
    {
        var begun = Stopwatch.GetTimestamp();
        while (true)
        {
            var serial = Dig(port, "example.test", "SOA").Split(' ').ElementAtOrDefault(2) ?? "";
            if (isWanted(serial)) return serial;
            Assert.True(Stopwatch.GetElapsedTime(begun) < TimeSpan.FromMinutes(1), $"BIND still answers \"{serial}\"");
        }
    }
}
