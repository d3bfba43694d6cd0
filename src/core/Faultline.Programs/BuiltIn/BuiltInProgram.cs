namespace Faultline.Programs.BuiltIn;

/// <summary>A program whose code is the simulator's own. It needs no file, and makes no system call.</summary>
internal abstract record BuiltInProgram
{
    /// <summary>Takes its first step.</summary>
    public abstract void Start(BuiltInProcess process);
}
