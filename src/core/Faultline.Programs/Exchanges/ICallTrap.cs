namespace Faultline.Programs.Exchanges;

/// <summary>Waits for a call, and then holds or breaks it.</summary>
internal interface ICallTrap
{
    /// <summary>Gets whether it has held or broken its call.</summary>
    bool HasCaught { get; }

    /// <summary>Lets a held call go on, and catches no other. It may be called more than once.</summary>
    void Release();
}
