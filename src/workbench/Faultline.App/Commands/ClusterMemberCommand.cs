using System.CommandLine;
using System.Net;
using Faultline.App.Screens;
using Faultline.Model.Operations;
using Faultline.Runtime;
using Faultline.Runtime.Transport;
using Faultline.Workbench;
using Faultline.Workbench.Clusters;
using Spectre.Console;

namespace Faultline.App.Commands;

/// <summary><c>faultline cluster member</c>: changes the members of a cluster while it serves.</summary>
internal static class ClusterMemberCommand
{
    private static readonly Option<string> Data = ClusterCommand.DataOption();

    public static Command Create() => new("member", "List the members of a cluster, or change them while it serves.")
    {
        CreateList(), CreateAdd(), CreatePromote(), CreateRemove(), CreateReplace(), CreateMove(), CreateLead(),
    };

    private static Command CreateList()
    {
        var json = JsonOutput.Option();
        var command = new Command("list", "List the members.") { Data, json };
        command.SetAction((parsed, cancellation) => RunAsync(parsed, async (cluster, change) =>
        {
            var members = await cluster.AskAsync(new ReadMembers(), change.Waits, cancellation).ConfigureAwait(false);
            return () =>
            {
                if (parsed.GetValue(json)) JsonOutput.Write(members);
                else Show(cluster, members);
            };
        }));
        return command;
    }

    private static Command CreateAdd()
    {
        var (node, address) = (NodeArgument("node", "The new node, such as n4. Its name must be a new one."), AddressOption());
        var command = new Command("add", "Add a node as a learner: it gets all data and does not vote until it is promoted.")
        {
            node, address, Data,
        };
        command.SetAction((parsed, cancellation) => ChangeAsync(parsed, async (cluster, change) =>
        {
            var id = Node(parsed, node);
            await AddAsync(cluster, id, Address(parsed, address), change, cancellation).ConfigureAwait(false);
            return () => Console.WriteLine($"{id} is a learner: `faultline cluster member promote {id}` lets it vote");
        }));
        return command;
    }

    private static Command CreatePromote() => CreateChange(
        "promote", "Let a learner vote, as soon as it has caught up.", "The learner.", static id => new PromoteMember(id), "votes");

    private static Command CreateLead() => CreateChange(
        "lead", "Make a voter the leader, for example before you stop the present leader.", "The voter that is to lead.",
        static id => new LeadMember(id), "leads");

    /// <summary>A command that changes one member and nothing else.</summary>
    private static Command CreateChange(
        string name, string description, string member, Func<NodeId, MemberOperation> operation, string done)
    {
        var node = NodeArgument("node", member);
        var command = new Command(name, description) { node, Data };
        command.SetAction((parsed, cancellation) => ChangeAsync(parsed, async (cluster, change) =>
        {
            var id = Node(parsed, node);
            await cluster.AskAsync(operation(id), change.Waits, cancellation).ConfigureAwait(false);
            return () => Console.WriteLine($"{id} {done}");
        }));
        return command;
    }

    private static Command CreateRemove()
    {
        var node = NodeArgument("node", "The member.");
        var command = new Command("remove", "Remove a member for good, and stop it where it was started from here.") { node, Data };
        command.SetAction((parsed, cancellation) => ChangeAsync(parsed, async (cluster, change) =>
        {
            var done = await RemoveAsync(cluster, Node(parsed, node), change, cancellation).ConfigureAwait(false);
            return () => Console.WriteLine(done);
        }));
        return command;
    }

    private static Command CreateReplace()
    {
        var old = NodeArgument("old", "The member that goes. It may be down.");
        var (node, address) = (NodeArgument("new", "The node that takes its place. Its name must be a new one."), AddressOption());
        var command = new Command("replace", "Replace a member by a new node: add and promote the new one, then remove the old one.")
        {
            old, node, address, Data,
        };
        command.SetAction((parsed, cancellation) => ChangeAsync(parsed, async (cluster, change) =>
        {
            var (from, to) = (Node(parsed, old), Node(parsed, node));
            await AddAsync(cluster, to, Address(parsed, address), change, cancellation).ConfigureAwait(false);
            await cluster.AskAsync(new PromoteMember(to), change.Waits, cancellation).ConfigureAwait(false);
            change.Done.Add($"{to} votes");
            var done = await RemoveAsync(cluster, from, change, cancellation).ConfigureAwait(false);
            return () => Console.WriteLine($"{to} votes; {done}");
        }));
        return command;
    }

    private static Command CreateMove()
    {
        var (node, address) = (NodeArgument("node", "The member. It keeps its data."), AddressOption());
        var command = new Command("move", "Tell the cluster a member's new address.") { node, address, Data };
        command.SetAction((parsed, cancellation) => ChangeAsync(parsed, async (cluster, change) =>
        {
            var (id, to) = (Node(parsed, node), Address(parsed, address));
            var isHere = File.Exists(cluster.ConfigOf(id));
            if (to is null && !isHere) throw NeedsAddress(id);
            to ??= LocalCluster.FreeAddress();
            if (isHere)
            {
                // It reaches the others from its new address, and they answer it there, before they know that it has moved.
                var wasRunning = cluster.ProcessOf(id) is not null;
                cluster.SetAddress(id, to);
                change.Done.Add($"{id} listens on {NodeAddress.Write(to)} from its next start on");
                await cluster.StopAsync([id], static _ => { }, cancellation).ConfigureAwait(false);
                if (wasRunning)
                {
                    await cluster.StartAsync(Self.Command, [id], cancellation).ConfigureAwait(false);

                    // Without a leader, clients only get the previous addresses of the members.
                    await cluster.WaitForLeaderAsync(cancellation).ConfigureAwait(false);
                }
            }

            await cluster.AskAsync(new MoveMember(id, NodeAddress.Write(to)), change.Waits, cancellation).ConfigureAwait(false);
            var next = isHere ? "" : ": set that address in its file, and start it there";
            return () => Console.WriteLine($"{id} is at {NodeAddress.Write(to)}{next}");
        }));
        return command;
    }

    private static BadInputException NeedsAddress(NodeId node) =>
        new($"--address is missing: say where {node} will listen, such as 10.0.0.4:7101");

    private static async Task AddAsync(
        LocalCluster cluster, NodeId node, EndPoint? address, MemberChange change, CancellationToken cancellation)
    {
        var startsHere = address is null;
        if (startsHere && !cluster.IsHere) throw NeedsAddress(node);

        // One that was added and not made to its end keeps its address.
        address ??= cluster.File.Nodes.GetValueOrDefault(node) ?? LocalCluster.FreeAddress();
        await cluster.AskAsync(new AddMember(node, NodeAddress.Write(address)), change.Waits, cancellation).ConfigureAwait(false);
        change.Done.Add($"{node} is a learner");
        if (!startsHere) return;
        cluster.CreateMember(node);
        await cluster.StartAsync(Self.Command, [node], cancellation).ConfigureAwait(false);
    }

    private static async Task<string> RemoveAsync(
        LocalCluster cluster, NodeId node, MemberChange change, CancellationToken cancellation)
    {
        await cluster.AskAsync(new RemoveMember(node), change.Waits, cancellation).ConfigureAwait(false);
        change.Done.Add($"{node} was removed");
        var wasHere = cluster.ProcessOf(node) is not null;
        if (wasHere) await cluster.StopAsync([node], static _ => { }, cancellation).ConfigureAwait(false);
        return $"{node} was removed" + (wasHere ? " and stopped" : ": stop it where it runs");
    }

    /// <summary>Runs a command that changes the members. If it is stopped or fails, it tells what it has done.</summary>
    private static async Task<int> ChangeAsync(ParseResult parsed, Func<LocalCluster, MemberChange, Task<Action>> act)
    {
        var done = "";
        try
        {
            return await StoppedException.ExplainAsync(
                () => RunAsync(parsed, async (cluster, change) =>
                {
                    try
                    {
                        return await act(cluster, change).ConfigureAwait(false);
                    }
                    finally
                    {
                        done = string.Join(", ", change.Done);
                    }
                }),
                () => (done.Length > 0 ? $"{done}, and the next step may still be made" : "the change may still be made")
                    + $": see `faultline cluster member list --data {parsed.GetValue(Data)}`, and repeat the command to finish it")
                .ConfigureAwait(false);
        }
        catch (Exception error) when (done.Length > 0 && error is BadInputException or SetupException)
        {
            throw new BadInputException($"{error.Message}; {done}: repeat the command to finish it", error);
        }
    }

    /// <summary>Opens the cluster, and reports what it waits for.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="act">Runs the command; the returned action prints the result.</param>
    private static async Task<int> RunAsync(ParseResult parsed, Func<LocalCluster, MemberChange, Task<Action>> act)
    {
        using var cluster = LocalCluster.Open(parsed.GetValue(Data)!);
        Action show;
        using (var line = new ProgressLine()) show = await act(cluster, new MemberChange(line.ShowStage, [])).ConfigureAwait(false);
        show();
        if (cluster.FileTrouble is { } trouble) Words.Note(trouble);
        return ExitCode.Held;
    }

    private static void Show(LocalCluster cluster, MemberList members)
    {
        var table = Words.Table("node", "role", "address");
        foreach (var member in members.Members)
        {
            var address = member.Address ?? (cluster.File.Nodes.TryGetValue(member.Node, out var known) ? NodeAddress.Write(known) : "");
            table.AddRow(member.Node.ToString(), RoleOf(member), address);
        }

        AnsiConsole.Write(table);
    }

    private static string RoleOf(Member member) => member.Role switch
    {
        MemberRole.Voter => "voter",
        MemberRole.Learner => "learner",
        _ => "removed",
    };

    private static Argument<string> NodeArgument(string name, string description) => new(name) { Description = description };

    private static Option<string?> AddressOption() => CommandOption.Create<string?>("--address", "HOST:PORT",
        "Where it listens, such as 10.0.0.4:7101 (default: a free port of this machine, where the cluster runs here)");

    private static NodeId Node(ParseResult parsed, Argument<string> argument)
    {
        var name = parsed.GetValue(argument)!;
        return NodeId.TryParse(name, out var id) && !id.IsClient
            ? id
            : throw new BadInputException($"\"{name}\" is not a valid node name: write n4, for example");
    }

    private static EndPoint? Address(ParseResult parsed, Option<string?> option)
    {
        if (parsed.GetValue(option) is not { } text) return null;
        return NodeAddress.TryParse(text, out var address)
            ? address
            : throw new BadInputException($"--address cannot be \"{text}\": write a host and a port, such as 10.0.0.4:7101");
    }

    /// <summary>A change of the members that is being made.</summary>
    /// <param name="Waits">Shows what it waits for.</param>
    /// <param name="Done">The steps that have been made.</param>
    private sealed record MemberChange(Action<string> Waits, List<string> Done);
}
