using Faultline.Internet.Arena.Rules;

namespace Faultline.Internet.Arena.Wire;

/// <summary>Another player as clients see it, rounded: precise enough to draw it and to aim at it.</summary>
/// <param name="X">The place, in eighths of a unit.</param>
/// <param name="Y">The place, in eighths of a unit.</param>
/// <param name="Heading">The view direction, in 256 steps.</param>
/// <param name="IsAlive">Whether the player is alive. The other fields of a dead one are zero.</param>
/// <param name="Told">The tick of this state; in the past if a snapshot has left the player out.</param>
internal readonly record struct Body(int X, int Y, int Heading, bool IsAlive, int Told)
{
    /// <summary>The bits of precision dropped: four steps of the rules are one step of a body.</summary>
    private const int Shift = 2;

    /// <summary>The place in the units of the rules.</summary>
    public Spot Spot => new(X << Shift, Y << Shift);

    /// <summary>Creates the rounded body of a living player.</summary>
    public static Body Of(Spot spot, int heading, int tick) => new((spot.X + 2) >> Shift, (spot.Y + 2) >> Shift, heading >> 4, true, tick);

    /// <summary>Whether another body is equal except for its tick.</summary>
    public bool IsSameAs(in Body other) => this with { Told = other.Told } == other;
}

/// <summary>One player's view of the game at a tick: the content of snapshots, and the baseline for later ones.</summary>
internal sealed class View(int players)
{
    /// <summary>The server's tick.</summary>
    public int Tick { get; set; }

    /// <summary>The number of the player's last command that was executed.</summary>
    public int Executed { get; set; }

    /// <summary>The minimum number of the player's commands that were waiting for a tick since the last snapshot.</summary>
    public int Reserve { get; set; }

    public Self Self { get; set; }

    /// <summary>The other players; the player's own place is empty.</summary>
    public Body[] Bodies { get; } = new Body[players];

    public Score[] Scores { get; } = new Score[players];

    /// <summary>Computes a digest of 16 bits, by which a client detects that it has decoded a different state than the server's.</summary>
    public int Digest()
    {
        var digest = 0;
        Add(Self.Spot.X);
        Add(Self.Spot.Y);
        Add(Self.Health);
        for (var place = 0; place < Bodies.Length; place++)
        {
            var (body, score) = (Bodies[place], Scores[place]);
            Add(body.X);
            Add(body.Y);
            Add(body.Heading);
            Add(body.IsAlive ? 1 : 0);
            Add(score.Kills);
            Add(score.Deaths);
        }

        return digest;

        // The factor is odd, so a difference in a single field always changes the digest.
        void Add(int value) => digest = ((digest * 31) + value) & 0xFFFF;
    }
}
