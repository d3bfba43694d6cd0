using System.Globalization;
using CsCheck;

namespace Faultline.Tests;

/// <summary>The seeds of sweeps and property tests: the same in every run, unless new ones are asked for.</summary>
internal static class Seeds
{
    /// <summary>The first seed: <c>FAULTLINE_FIRST_SEED</c>, or 1.</summary>
    public static ulong First { get; } =
        ulong.Parse(Environment.GetEnvironmentVariable("FAULTLINE_FIRST_SEED") ?? "1", CultureInfo.InvariantCulture);

    /// <summary>Makes all cases follow from <see cref="First"/>. CsCheck's own seed fixes only the first case.</summary>
    public static Gen<T> Seeded<T>(this Gen<T> cases) => new SeededCases<T>(cases);

    private sealed class SeededCases<T>(Gen<T> cases) : Gen<T>
    {
        private uint _drawn;

        public override T Generate(PCG pcg, Size? min, out Size size)
        {
            // Each case has a generator of its own, so the cases do not depend on which thread asks first.
            var number = Interlocked.Increment(ref _drawn);
            var own = new PCG(number, unchecked((First + number) * 0x9E3779B97F4A7C15));
            own.Next();
            return cases.Generate(own, min, out size);
        }
    }
}
