using Faultline.Checking.Linearizability.Models;

namespace Faultline.Checking.Linearizability.Search;

/// <summary>Fixed pseudo-random numbers. A configuration is identified by the exclusive-or of the numbers of its parts.</summary>
/// <remarks>Different configurations collide with probability 2^-128; see <see cref="VisitedConfigurations"/> for the effect.</remarks>
internal static class Digests
{
    private const ulong Operation = 0x6F7065726174696F;
    private const ulong Position = 0x706F736974696F6E;
    private const ulong State = 0x7374617465206F66;

    public static UInt128 OfOperation(int operation) => Of(Operation, 0, operation);

    public static UInt128 OfPosition(int process, int position) => Of(Position, process, position);

    public static UInt128 OfState(int part, int state) => Of(State, part, state);

    // A position and a state with equal numbers must not cancel each other out.
    private static UInt128 Of(ulong kind, int left, int right)
    {
        var pair = StableHash.Mix(kind, unchecked(((ulong)(uint)left << 32) | (uint)right));
        return StateDigest.Spread(pair);
    }
}
