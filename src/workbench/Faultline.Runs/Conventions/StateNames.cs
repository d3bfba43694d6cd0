namespace Faultline.Workbench.Conventions;

/// <summary>Guesses what the state of a job promises.</summary>
internal static class StateNames
{
    private static readonly string[] OfCancelled =
        ["cancelled", "canceled", "aborted", "revoked", "stopped", "killed", "terminated"];

    /// <summary>Gets whether a state says that a job will not finish. <c>cancelling</c> does not.</summary>
    public static bool IsCancelled(string state) => OfCancelled.Contains(state, StringComparer.OrdinalIgnoreCase);
}
