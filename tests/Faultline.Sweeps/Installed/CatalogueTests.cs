using Faultline.Workbench;

namespace Faultline.Sweeps.Installed;

public sealed class CatalogueTests
{
    [Fact]
    public void Every_installed_system_has_its_tests() => Assert.Equal(
        SystemRegistry.Installed.Select(static installed => installed.System.Name).Order(StringComparer.Ordinal),
        typeof(InstalledSystem).Assembly.GetTypes().Where(static type => type.IsSubclassOf(typeof(InstalledSystem)))
            .Select(static type => ((InstalledSystem)Activator.CreateInstance(type)!).Name)
            .Order(StringComparer.Ordinal));
}

public sealed class BeanstalkdTests() : InstalledSystem("beanstalkd")
{
    public static TheoryData<string> Scenarios => ScenariosOf("beanstalkd");
}

public sealed class ConsulTests() : InstalledSystem("consul")
{
    public static TheoryData<string> Scenarios => ScenariosOf("consul");
}

public sealed class EtcdTests() : InstalledSystem("etcd")
{
    public static TheoryData<string> Scenarios => ScenariosOf("etcd");
}

public sealed class GaleraTests() : InstalledSystem("galera")
{
    public static TheoryData<string> Scenarios => ScenariosOf("galera", only: "lost-update");
}

public sealed class MongodbTests() : InstalledSystem("mongodb")
{
    public static TheoryData<string> Scenarios => ScenariosOf("mongodb");
}

public sealed class NatsTests() : InstalledSystem("nats")
{
    public static TheoryData<string> Scenarios => ScenariosOf("nats");
}

public sealed class PatroniTests() : InstalledSystem("patroni")
{
    public static TheoryData<string> Scenarios => ScenariosOf("patroni", only: "lost-writes");
}

public sealed class PostgresTests() : InstalledSystem("postgres")
{
    public static TheoryData<string> Scenarios => ScenariosOf("postgres");
}

public sealed class RabbitmqTests() : InstalledSystem("rabbitmq")
{
    public static TheoryData<string> Scenarios => ScenariosOf("rabbitmq", only: "lost-messages");
}

public sealed class RedisTests() : InstalledSystem("redis")
{
    public static TheoryData<string> Scenarios => ScenariosOf("redis");

    /// <summary>The gate may not skip this one. Other scenarios need old versions, which few machines have.</summary>
    [Fact]
    public void The_installed_version_loses_writes() =>
        A_scenario_comes_to_the_verdict_that_it_expects("systems/redis/scenarios/lost-writes.yaml");
}

public sealed class RedisClusterTests() : InstalledSystem("redis-cluster")
{
    public static TheoryData<string> Scenarios => ScenariosOf("redis-cluster");
}

public sealed class ZookeeperTests() : InstalledSystem("zookeeper")
{
    public static TheoryData<string> Scenarios => ScenariosOf("zookeeper");
}
