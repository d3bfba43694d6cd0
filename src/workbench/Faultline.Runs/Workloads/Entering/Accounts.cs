using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>A user. The parts of one from a service's environment are expressions, so no file has them.</summary>
internal sealed record Account(string User, string Email, string Password)
{
    /// <summary>Gets the account in the lines that a user fills in.</summary>
    public static Account Placeholder { get; } = new("USER", "EMAIL", "PASSWORD");

    /// <summary>Gets whether nothing says that it exists, so that only a session proves a login.</summary>
    public bool IsGuessed { get; init; }

    /// <summary>Gets the password before a change; null if it is not changed.</summary>
    public string? OldPassword { get; init; }

    /// <summary>Gets the value for a field of a login or a sign-up; null if the field is another one.</summary>
    public string? ValueOf(string input)
    {
        // A wizard also asks for the account of its database.
        if (AccountNames.IsOfInfrastructure(input) && !AccountNames.IsEmail(input)) return null;
        if (AccountNames.IsPassword(input)) return Password;
        if (AccountNames.IsEmail(input)) return Email;
        return AccountNames.IsUser(input) ? User : null;
    }
}

/// <summary>Finds the accounts and keys that a project sets up through its own environment.</summary>
internal static class Accounts
{
    private const int MaxAccounts = 4;

    public static Account Invent(SampleValues values)
    {
        var name = values.Next();
        return new Account(name, $"{name}@example.com", SampleValues.Password);
    }

    public static IEnumerable<Account> DefaultsOf(Site site) =>
        AccountNames.DefaultsOf(site.Explorer.Cluster.ServiceOf(site.Node))
        .Select(static usual => new Account(usual.User, usual.Email, usual.Password) { IsGuessed = true });

    /// <summary>Gets the variables of a node, without those that it only inherits from the user's shell.</summary>
    public static IEnumerable<KeyValuePair<string, string>> VariablesOf(BoundCluster cluster, NodeId node)
    {
        var (program, spec) = (cluster.Programs.Nodes[node.Number - 1], cluster.SpecOf(node));
        var own = spec.Environment.Concat(spec.Programs[0].Environment).Select(static variable => variable.Name);
        return program.Environment.Where(variable => program.Image is not null || own.Contains(variable.Key))
            .OrderBy(static variable => variable.Key, StringComparer.Ordinal);
    }

    /// <summary>Gets pairs such as <c>ADMIN_EMAIL</c> and <c>ADMIN_PASSWORD</c>.</summary>
    public static IEnumerable<Account> Of(Site site) => Settings(site, AccountNames.IsPasswordVariable)
        .SelectMany(setting => AccountsOf(site.Explorer.Cluster, setting.Node, setting.Name)).Take(MaxAccounts);

    /// <summary>Gets the accounts of stores and brokers, with which their consoles log in.</summary>
    public static IEnumerable<Account> OfStores(Site site) =>
        Settings(site, AccountNames.IsPasswordVariable, ofInfrastructure: true)
        .SelectMany(setting => AccountsOf(site.Explorer.Cluster, setting.Node, setting.Name)).Take(MaxAccounts);

    /// <summary>Gets the account whose password a service has printed, as many do at their first start.</summary>
    public static IEnumerable<Account> PrintedBy(Site site) =>
        AccountNames.PrintedIn(site.Explorer.LogOf(site.Node)) is var (user, password)
            ? [new Account(user, user, password) { IsGuessed = true }]
            : [];

    /// <summary>Gets the expressions for variables such as <c>API_KEY</c>.</summary>
    public static IEnumerable<string> KeysOf(Site site) => Settings(site, AccountNames.IsKeyVariable)
        .Select(setting => ExpressionOf(site.Explorer.Cluster, setting.Node, setting.Name)).Take(MaxAccounts);

    private static IEnumerable<(NodeId Node, string Name)> Settings(
        Site site, Func<string, bool> isWanted, bool ofInfrastructure = false) => (
        from node in site.Explorer.Cluster.Programs.Hosts.Nodes
        from variable in VariablesOf(site.Explorer.Cluster, node)
        where isWanted(variable.Key) && variable.Value.Length > 0
        where AccountNames.IsOfInfrastructure(variable.Key) == ofInfrastructure
        orderby node != site.Node, !AccountNames.IsOfAdmin(variable.Key)
        select (node, variable.Key)).DistinctBy(static setting => setting.Key);

    private static IEnumerable<Account> AccountsOf(BoundCluster cluster, NodeId node, string password)
    {
        var prefix = AccountNames.PrefixOf(password);
        var email = Find(AccountNames.IsEmailEnding);
        var user = Find(AccountNames.IsUserEnding);
        string[] users = [user ?? email ?? AccountNames.UsualUser, email ?? user ?? AccountNames.UsualUser];
        return users.Append(user ?? AccountNames.UsualUser).Distinct()
            .Select(name => new Account(name, users[1], ExpressionOf(cluster, node, password)));

        string? Find(Func<string, bool> isEnding) => VariablesOf(cluster, node).Select(static variable => variable.Key)
            .Where(name => name.StartsWith(prefix, StringComparison.Ordinal)
                && isEnding(name[prefix.Length..]))
            .Select(name => ExpressionOf(cluster, node, name)).FirstOrDefault();
    }

    private static string ExpressionOf(BoundCluster cluster, NodeId node, string variable) =>
        Expressions.Of($"$serviceEnv {cluster.NameOf(node)} {variable}");
}
