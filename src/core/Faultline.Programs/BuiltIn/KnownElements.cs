namespace Faultline.Programs.BuiltIn;

/// <summary>What the built-in clients need to remember to read a set that no single request returns.</summary>
internal sealed class KnownElements
{
    /// <summary>Gets the elements whose <c>add</c> has succeeded.</summary>
    public List<long> Added { get; } = [];

    /// <summary>Gets the elements that have been taken from a queue.</summary>
    public List<string> Taken { get; } = [];

    /// <summary>Gets or sets why more may have been taken than <see cref="Taken"/> has; null if nothing was.</summary>
    public string? Doubt { get; set; }
}
