using System.Globalization;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.Dns.Users;

/// <summary>Users look names up, most of them a few popular ones, and sometimes mistype one.</summary>
internal sealed class NameWorkload(DnsWorld world) : Workload
{
    private static readonly Chance Typo = Chance.Percent(5);

    private readonly ZipfChoice _popularity = new(world.Settings.Names);

    public override Operation NextOperation(int client, Prng random)
    {
        var generated = world.Generated!;
        var host = _popularity.Next(random);
        return new ResolveName(random.Happens(Typo)
            ? string.Create(CultureInfo.InvariantCulture, $"wwww{random.Below(100)}.{generated.Origins[host % generated.Origins.Count]}")
            : generated.NameOf(host).ToString());
    }
}
