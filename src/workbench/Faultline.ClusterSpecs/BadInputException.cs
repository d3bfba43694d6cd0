namespace Faultline.Workbench;

/// <summary>Thrown for invalid input. The message is one sentence that names the input and the remedy.</summary>
public sealed class BadInputException : Exception
{
    /// <summary>Creates an exception with the default message.</summary>
    public BadInputException()
    {
    }

    /// <summary>Creates an exception.</summary>
    /// <param name="message">The invalid input and its remedy.</param>
    public BadInputException(string message) : base(message)
    {
    }

    /// <summary>Creates an exception with a cause.</summary>
    /// <param name="message">The invalid input and its remedy.</param>
    /// <param name="innerException">The cause.</param>
    public BadInputException(string message, Exception innerException) : base(message, innerException)
    {
    }

    /// <summary>Gets whether the input is a program that has gone past a limit while it ran.</summary>
    internal bool IsPastLimit { get; init; }
}
