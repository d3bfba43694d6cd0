namespace Faultline.Programs;

/// <summary>A program cannot run in the simulation. The message says why, and what to do.</summary>
/// <param name="message">One sentence that names the cause and the remedy.</param>
/// <param name="cause">The cause; null if there is none.</param>
public sealed class ProgramException(string message, Exception? cause = null) : Exception(message, cause);
