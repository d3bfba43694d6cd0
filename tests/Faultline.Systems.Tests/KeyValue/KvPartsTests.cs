using Faultline.Model.Operations;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;
using static Faultline.Systems.Tests.Nodes.Ids;

namespace Faultline.Systems.Tests.KeyValue;

/// <summary>A store that saves itself in parts while commands continue.</summary>
public sealed class KvPartsTests
{
    [Theory, Slow]
    [InlineData(0, false)]
    [InlineData(3, false)]
    [InlineData(20_000, false)]
    [InlineData(0, true)]
    [InlineData(20_000, true)]
    public void The_parts_are_the_state_at_the_call_whatever_is_applied_meanwhile(int keys, bool hasRevisions)
    {
        // The other one is never saved in parts.
        var (machine, other) = (new KvMachine(10, 100), new KvMachine(10, 100));
        ApplyToBoth(0, null);
        if (hasRevisions) ApplyToBoth(1, new KvGrant(10));
        for (var i = 0; i < keys; i++) ApplyToBoth(i + 2, new KvPut($"key {i * 7919 % 100_003}", $"value {i}"));
        var expected = machine.Save();

        var saved = new List<byte>();
        var parts = machine.SaveInParts();
        var number = keys + 2;
        foreach (var part in parts)
        {
            Assert.InRange(part.Length, 0, 1 << 17);
            saved.AddRange(part.Span);
            ApplyToBoth(number++, new KvPut($"key {number}", "later"));
            ApplyToBoth(number++, new KvDelete(number % 3 == 0 ? "key 0" : $"key {number - 3}"));
            Assert.Equal(((KvResult)other.Read(0, new KvGet("key 7919")).Outcome).Value, machine.Get("key 7919").Value);
        }

        Assert.Equal(expected, saved);
        Assert.Equal(other.Save(), machine.Save());

        void ApplyToBoth(long sequence, MachineOperation? operation)
        {
            foreach (var one in (KvMachine[])[machine, other])
                one.Apply(new SessionCommand(C1, operation is null ? 0 : 1, sequence, operation));
        }
    }
}
