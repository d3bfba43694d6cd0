using System.IO.Enumeration;

namespace Faultline.Simulation.Moments;

/// <summary>What a Linux program is about to do or has been told, for faults that wait for it.</summary>
/// <param name="Event">The <see cref="Moment.Event"/>.</param>
/// <param name="Name">The file, the port, the function or the operation.</param>
/// <param name="Other">The old name of a file, or the other port of a connection; null for none.</param>
internal sealed record ProgramPoint(string Event, string Name, string? Other = null)
{
    /// <summary>Gets whether a moment means this point, regardless of its hosts and its count.</summary>
    public bool IsMeantBy(Moment moment) => moment.Event == Event && moment.Type switch
    {
        null => true,
        var type when Event == Moment.Function => IsFunction(type, Name),
        var type => IsFile(type, Name) || IsFile(type, Other),
    };

    /// <summary>Gets whether a path has a name, or ends with it. A <c>*</c> stands for any text.</summary>
    public static bool IsFile(string name, string? path) => path is not null && (name == path
        || FileSystemName.MatchesSimpleExpression(name, path, ignoreCase: false)
        || FileSystemName.MatchesSimpleExpression("*/" + name, path, ignoreCase: false));

    /// <summary>Gets whether a function has a name, with or without its package, namespace or type.</summary>
    public static bool IsFunction(string name, string function) => function.EndsWith(name, StringComparison.Ordinal)
        && (function.Length == name.Length || function[^(name.Length + 1)] is '/' or '.' or ':');
}
