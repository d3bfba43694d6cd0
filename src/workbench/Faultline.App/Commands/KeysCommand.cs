using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Runtime.Security;
using Faultline.Workbench;

namespace Faultline.App.Commands;

/// <summary><c>faultline keys</c>: a private authority, and certificates for mutual TLS.</summary>
internal static class KeysCommand
{
    public const string Help = "Manage the certificates of a cluster, for mutual TLS.";

    private const int MaxDays = 36_500;
    private const int MaxLetters = 32;

    public static Command Create() => new("keys", Help)
    {
        CreateInit(), CreateAdd(), CreateRenew(),
    };

    private static Command CreateInit()
    {
        var folder = FolderArgument();
        var nodes = CommandOption.Create<int>("--nodes", "N", "Number of nodes: n1, n2 and so on", 3);
        var (days, hosts) = (DaysOption(), HostsOption());
        var command = new Command("init", "Create an authority, a certificate for each node, and one each for clients and operators.")
        {
            folder, nodes, hosts, days,
        };
        command.SetAction(parsed =>
        {
            var count = OptionValues.Number(parsed.GetValue(nodes), 1, 10_000, nodes.Name);
            var keys = new KeyFolder(parsed.GetValue(folder)!);
            var named = Hosts(parsed.GetValue(hosts) ?? []);
            Identity[] ids = [.. Enumerable.Range(1, count).Select(static node => Identity.From(NodeId.Node(node)))];
            if (named.Keys.Except(ids).FirstOrDefault() is { Name: { } unknown })
                throw new BadInputException($"--host names {unknown}, and there are {count} nodes: n1 to n{count}");
            keys.Create(
                [.. ids.Select(id => id with { Hosts = named.GetValueOrDefault(id) ?? [] }), Identity.Client, Identity.Operator],
                DateTimeOffset.UtcNow, Validity(parsed.GetValue(days)));
            Terminal.Line($"made an authority and {count + 2} certificates in {keys.Path}");
            Terminal.Line(
                $"give each node ca.crt and its own two files; keep ca.key away from all of them", Terminal.Grey);
            return ExitCode.Held;
        });
        return command;
    }

    private static Command CreateAdd()
    {
        var folder = FolderArgument();
        var name = new Argument<string>("name") { Description = "A node such as n4, client, operator, or a user such as alice" };
        var role = CommandOption.Create<string?>("--role", "ROLE", "What a user may do: reader or writer");
        var prefix = CommandOption.Create<string>(
            "--prefix", "PREFIX", "Limit a user to keys that begin with this (default: all keys)", "");
        var (days, hosts) = (DaysOption(), HostsOption());
        var command = new Command("add", "Create one more certificate.") { folder, name, role, prefix, hosts, days };
        command.SetAction(parsed =>
        {
            var keys = new KeyFolder(parsed.GetValue(folder)!);
            var identity = Named(parsed.GetValue(name)!, parsed.GetValue(role), parsed.GetValue(prefix)!);
            var named = Hosts(parsed.GetValue(hosts) ?? []);
            if (named.Keys.FirstOrDefault(other => other != identity) is { Name: { } unknown })
                throw new BadInputException($"--host names {unknown}, and the certificate is for {identity}");
            identity = identity with { Hosts = named.GetValueOrDefault(identity) ?? [] };
            keys.Add(identity, DateTimeOffset.UtcNow, Validity(parsed.GetValue(days)));
            Terminal.Line($"made a certificate for {identity.Name} in {keys.Path}");
            return ExitCode.Held;
        });
        return command;
    }

    private static Command CreateRenew()
    {
        var folder = FolderArgument();
        var authority = CommandOption.Switch(
            "--authority", "Replace the authority instead; the old one is trusted until it expires");
        var (days, hosts) = (DaysOption(), HostsOption());
        var command = new Command("renew", "Renew all certificates in a directory, or replace its authority.")
        {
            folder, authority, hosts, days,
        };
        command.SetAction(parsed =>
        {
            var keys = new KeyFolder(parsed.GetValue(folder)!);
            var now = DateTimeOffset.UtcNow;
            var named = Hosts(parsed.GetValue(hosts) ?? []);
            if (parsed.GetValue(authority))
            {
                if (named.Count > 0) throw new BadInputException("--host is for the nodes' certificates: leave out --authority");
                var until = keys.ReplaceAuthority(now, KeyFolder.AuthorityValidity);
                Terminal.Line(
                    $"made a new authority, valid until {until:yyyy-MM-dd}; ca.crt names it and the old one");
                Terminal.Line(
                    $"copy ca.crt to every node and client first, then run `faultline keys renew {keys.Path}`",
                    Terminal.Grey);
                return ExitCode.Held;
            }

            var (renewed, end) = keys.Renew(now, Validity(parsed.GetValue(days)), named);
            Terminal.Line(
                $"renewed {string.Join(", ", renewed.Select(static one => one.Name))} until {end:yyyy-MM-dd}");
            Terminal.Line(
                "copy each one's two files to its machine: nodes and clients read them without a restart",
                Terminal.Grey);
            return ExitCode.Held;
        });
        return command;
    }

    private static Identity Named(string name, string? role, string prefix)
    {
        var isNode = NodeId.TryParse(name, out var id);
        if (isNode || name == Identity.Client.Name || name == Identity.Operator.Name)
        {
            if (id.IsClient)
            {
                throw new BadInputException(
                    $"\"{name}\" cannot have a certificate of its own: write client, or a user such as alice with --role");
            }

            if (role is not null || prefix.Length > 0)
                throw new BadInputException($"{name} cannot have a role: give it to a user with a name of its own, such as alice");
            return new Identity(name);
        }

        if (name.Length > MaxLetters || name == "ca"
            || !name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_'))
        {
            throw new BadInputException(
                $"\"{name}\" cannot be a name: write a node such as n4, client, operator, "
                + $"or a user with up to {MaxLetters} letters, digits, - and _");
        }

        return role switch
        {
            "reader" => new Identity(name) { Access = new Access(Role.Reader, prefix) },
            "writer" => new Identity(name) { Access = new Access(Role.Writer, prefix) },
            null => throw new BadInputException($"{name} is a user, who needs a role: add --role reader or --role writer"),
            _ => throw new BadInputException($"--role cannot be \"{role}\": write reader or writer"),
        };
    }

    private static Argument<string> FolderArgument() => new("folder") { Description = "Directory of the keys" };

    private static Option<string[]> HostsOption() => CommandOption.Create<string[]>(
        "--host", "NODE=HOST", "Host name or address of a node for clients over HTTP, such as n1=db1.example.org; may be repeated");

    /// <summary>Reads the values of <c>--host</c>.</summary>
    private static Dictionary<Identity, IReadOnlyList<string>> Hosts(string[] settings) => settings.Select(static setting =>
    {
        var parts = setting.Split('=', 2);
        return parts.Length == 2 && NodeId.TryParse(parts[0], out var node) && !node.IsClient
            && Uri.CheckHostName(parts[1]) is UriHostNameType.Dns or UriHostNameType.IPv4 or UriHostNameType.IPv6
                ? (Node: Identity.From(node), Host: parts[1])
                : throw new BadInputException($"--host cannot be \"{setting}\": write a node and its host, such as n1=db1.example.org");
    }).GroupBy(static named => named.Node, static named => named.Host).ToDictionary(
        static node => node.Key, static node => (IReadOnlyList<string>)[.. node]);

    private static Option<int> DaysOption() => CommandOption.Create<int>(
        "--days", "N", "Certificate validity in days", KeyFolder.DefaultValidity.Days);

    private static TimeSpan Validity(int days) => TimeSpan.FromDays(OptionValues.Number(days, 1, MaxDays, "--days"));
}
