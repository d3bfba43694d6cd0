namespace Faultline.Programs.Probing;

/// <summary>Decides which attempts of a command get a <see cref="Tls.KeyLog"/>, so that this never fails it.</summary>
/// <remarks>
/// Attempts with and without one alternate until one passes. If only one without has passed, the service may just have
/// been warming up, so the key log gets one more attempt.
/// </remarks>
internal sealed class KeyLogTrial
{
    private bool _hasPassedWithout;

    /// <summary>Gets whether the next attempt gets a key log.</summary>
    public bool IsOn { get; private set; } = true;

    /// <summary>Gets whether <see cref="IsOn"/> will not change any more.</summary>
    public bool IsDecided { get; private set; }

    /// <summary>An attempt without faults has ended.</summary>
    public void OnEnded(bool hasPassed)
    {
        if (IsDecided) return;
        IsDecided = IsOn && (hasPassed || _hasPassedWithout);
        _hasPassedWithout |= hasPassed && !IsOn;
        IsOn = !IsOn || hasPassed;
    }
}
