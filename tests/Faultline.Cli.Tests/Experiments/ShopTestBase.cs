using Faultline.Programs;

namespace Faultline.Cli.Tests.Experiments;

/// <summary>Sets up <c>shop.py</c>. Its tests are in several classes, so that they run in parallel.</summary>
public abstract class ShopTestBase : IDisposable
{
    private protected const string Post = "app.store.post-orders.post-orders";

    private protected const string BuiltInClient =
        "clients: { count: 2, add: 'POST http://app:8000/orders {value}', read: 'GET http://app:8000/orders' }";

    private protected ShopTestBase()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "Python is not installed");
        File.Copy(
            Path.Combine(Checkout.Root, "tests/Faultline.Cli.Tests/Experiments/shop.py"), Tool.PathOf("shop.py"));
    }

    private protected Faultline Tool { get; } = new();

    public void Dispose()
    {
        Tool.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected static string[] Command(string kind) => ["--", "/usr/bin/python3", "-S", "shop.py", "test", kind];

    private protected void Describe(string mistake, string more) => Tool.Write("shop.yaml", $$"""
        nodes:
          - { name: store, command: /usr/bin/python3 -S shop.py store }
          - { name: app, command: /usr/bin/python3 -S shop.py app {{mistake}} }
        variables: fixed
        {{more}}
        """);

    private protected TestOutcome Test(int exitCode, string mistake, string more, params string[] arguments)
    {
        Describe(mistake, more);
        return new(Tool.RunAlone(["test", "shop.yaml", "--json", "--out", "out", .. arguments]), exitCode);
    }
}
