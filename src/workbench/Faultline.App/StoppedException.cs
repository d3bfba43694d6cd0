namespace Faultline.App;

/// <summary>The user has stopped a command that may have changed something.</summary>
internal sealed class StoppedException(string message, Exception cause) : OperationCanceledException(message, cause)
{
    /// <summary>Runs the part of a command that changes something.</summary>
    /// <param name="act">The part.</param>
    /// <param name="left">Says, after a stop, what has happened and how to go on; called only then.</param>
    /// <exception cref="StoppedException">The user has stopped it.</exception>
    public static async Task<T> ExplainAsync<T>(Func<Task<T>> act, Func<string> left)
    {
        try
        {
            return await act().ConfigureAwait(false);
        }
        catch (OperationCanceledException error)
        {
            throw new StoppedException(left(), error);
        }
    }
}
