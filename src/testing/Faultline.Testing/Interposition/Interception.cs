namespace Faultline.Testing.Interposition;

/// <summary>
/// Puts our methods before native functions of the runtime: each answers in the function's place, or lets the call through.
/// </summary>
/// <remarks>
/// The function's first instructions are moved behind a call of the method, and replaced by a jump to it. It therefore does not matter who
/// calls the function, and since when.
/// </remarks>
internal static unsafe class Interception
{
    /// <summary>The return value that lets the original function run.</summary>
    public const long GoOn = NativeCode.GoOn;

    /// <summary>Puts a method before a function.</summary>
    /// <param name="function">Its address; 0 if there is none.</param>
    /// <param name="method">
    /// The method, callable from native code: it has the function's first six arguments, and returns its result or <see cref="GoOn"/>.
    /// </param>
    /// <returns>Whether there is such a function, and the method could be put before it.</returns>
    public static bool TryPut(nint function, void* method) =>
        function != 0 && NativeFunction.TryReplace(function, NativeCode.Own!.Ask((nint)method, function));

    /// <summary>Puts a method before one of the runtime's calls of the operating system.</summary>
    public static bool Put(string call, void* method) => TryPut(NativeFunction.OfSystem(call), method);
}
