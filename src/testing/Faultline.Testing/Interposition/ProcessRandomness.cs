using System.Reflection;
using System.Runtime.InteropServices;
using Faultline.Testing.Driving;

namespace Faultline.Testing.Interposition;

/// <summary>
/// The random numbers of this process, which code draws that was given none: those of <see cref="Random"/>, shared or new, of new ids
/// (<see cref="Guid"/>), and of <see cref="System.Security.Cryptography.RandomNumberGenerator"/>.
/// </summary>
internal static unsafe class ProcessRandomness
{
    private const string Cryptography = "libSystem.Security.Cryptography.Native.OpenSsl";
    private const string OpenSsl = "libcrypto.so.3";

    /// <summary>
    /// What the next numbers follow from: those of the framework's core, of its ids, and of its cryptography. The core draws some when a
    /// type is first used, which must not shift the others.
    /// </summary>
    private static readonly long*[] States = [NativeFunction.Cell(), NativeFunction.Cell(), NativeFunction.Cell()];

    /// <summary>The seed of the current step, and the number of TLS sessions that began in it.</summary>
    private static (ulong Seed, ulong Sessions) _step;

    private static readonly Assembly Framework = typeof(System.Security.Cryptography.RandomNumberGenerator).Assembly;

    private static readonly FieldInfo? Shared =
        typeof(Random).GetNestedType("ThreadSafeRandom", BindingFlags.NonPublic)?
            .GetField("t_random", BindingFlags.Static | BindingFlags.NonPublic);

    /// <summary>The generator behind <c>Random.Shared</c> on the first thread of the run, and its first state.</summary>
    private static (object? Generator, object? State) _shared;

    /// <summary>Whether code has drawn from <c>Random.Shared</c>, or anything in this step; true if that is not known.</summary>
    public static bool HasDrawn => _shared.State?.Equals(StateOf(_shared.Generator)) != true || HasDrawnInStep;

    private static bool HasDrawnInStep =>
        ObjectHashes.State != _step.Seed || Enumerable.Range(0, States.Length).Any(static i => *States[i] != FirstState(_step.Seed, i));

    /// <summary>Whether they follow from a seed.</summary>
    public static bool IsSeeded { get; private set; }

    /// <summary>Makes them follow from a seed.</summary>
    public static void Take()
    {
        if (IsSeeded || !NativeFunction.IsPossible) return;
        Go(1);
        var own = NativeCode.Own!;
        var (core, ids) = (own.Fill(States[0], result: 0, isSecond: false), own.Fill(States[1], result: 0, isSecond: false));
        IsSeeded = NativeFunction.TryReplace(NativeFunction.OfSystem("GetNonCryptographicallySecureRandomBytes"), core)
            && NativeFunction.TryReplace(NativeFunction.OfSystem("GetCryptographicallySecureRandomBytes"), ids)
            && NativeFunction.TryReplace(OfCryptography("GetRandomBytes"), own.Fill(States[2], result: 1, isSecond: false))
            && Interception.TryPut(OfCryptography("EnsureOpenSslInitialized"), (delegate* unmanaged<long>)&TakeOpenSsl)
            && Interception.TryPut(OfCryptography("SslCreate"), (delegate* unmanaged<long>)&BeginSession);

        // Its first use draws ids. Most programs get there with their settings, and would shift the ids that follow.
        _ = System.ComponentModel.TypeDescriptor.GetConverter(typeof(bool));

        static nint OfCryptography(string call) => NativeFunction.Find(Cryptography, $"CryptoNative_{call}", Framework);
    }

    /// <summary>Draws something that is the same in all runs, and changes nothing that is drawn later.</summary>
    public static T Apart<T>(ulong seed, Func<T> draw)
    {
        var (core, ids, cryptography) = (*States[0], *States[1], *States[2]);
        var (hashes, step) = (ObjectHashes.State, _step);
        Go(seed);
        try
        {
            return draw();
        }
        finally
        {
            (*States[0], *States[1], *States[2]) = (core, ids, cryptography);
            (ObjectHashes.State, _step) = (hashes, step);
        }
    }

    /// <summary>Takes over the random numbers that OpenSSL uses for keys and TLS. The library is loaded on first use.</summary>
    [UnmanagedCallersOnly]
    private static long TakeOpenSsl()
    {
        var fill = NativeCode.Own!.Fill(States[2], result: 1, isSecond: true);
        foreach (var function in (string[])["RAND_bytes_ex", "RAND_priv_bytes_ex"])
            NativeFunction.TryReplace(NativeFunction.Find(OpenSsl, function), fill);
        return Interception.GoOn;
    }

    /// <summary>
    /// Restarts the random numbers for a TLS session: the first one of a process has drawn more of them, for what later ones share.
    /// </summary>
    [UnmanagedCallersOnly]
    private static long BeginSession()
    {
        _step.Sessions++;
        *States[2] = unchecked((long)(StableHash.Mix(_step.Seed, _step.Sessions) | 1));
        return Interception.GoOn;
    }

    /// <summary>Restarts the random numbers of the current thread.</summary>
    public static void Begin(ulong seed)
    {
        Go(seed);
        if (!IsSeeded) return;
        Shared?.SetValue(null, null);

        // At once: its first numbers must not depend on other draws before its first use.
#pragma warning disable RS0030 // It follows from the seed here.
        _ = Random.Shared.Next();
#pragma warning restore RS0030
        var generator = Shared?.GetValue(null);
        _shared = (generator, StateOf(generator));
    }

    /// <summary>Continues from another seed, so that numbers that code draws once per process do not shift later ones.</summary>
    public static void Go(ulong seed)
    {
        if (!SeedUse.IsNoted && HasDrawnInStep) SeedUse.Note();
        for (var i = 0; i < States.Length; i++) *States[i] = FirstState(seed, i);
        ObjectHashes.State = seed;
        _step = (seed, 0);
    }

    private static long FirstState(ulong seed, int place) => unchecked((long)(StableHash.Mix(seed, (ulong)place) | 1));

    private static object? StateOf(object? generator) =>
        generator?.GetType().GetField("_s0", BindingFlags.Instance | BindingFlags.NonPublic)?.GetValue(generator);
}
