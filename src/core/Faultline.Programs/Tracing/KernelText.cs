using System.Globalization;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Tracing;

/// <summary>Reads what the kernel says of a thread below <c>/proc</c>.</summary>
internal static class KernelText
{
    /// <exception cref="IOException">The thread has ended.</exception>
    public static byte[] BytesOf(Tracee thread, string name)
    {
        using var file = SandboxFiles.OpenLink(thread.ProcessFile(name), O_RDONLY)
            ?? throw new IOException($"the kernel does not show the {name} of a process");
        var (bytes, length) = (new byte[2048], 0);
        while (RandomAccess.Read(file, bytes.AsSpan(length), length) is > 0 and var read)
            if ((length += read) == bytes.Length)
                Array.Resize(ref bytes, 4 * length);
        return bytes[..length];
    }

    /// <inheritdoc cref="BytesOf"/>
    public static string Of(Tracee thread, string name) => PathText.Of(BytesOf(thread, name));

    /// <summary>Gets the lines of its <c>status</c>, by their names.</summary>
    public static Dictionary<string, string> StatusOf(Tracee thread) => Of(thread, "status").TrimEnd('\n').Split('\n')
        .Select(static line => line.Split(':', 2)).ToDictionary(static line => line[0], static line => line[1].Trim());

    /// <summary>Gets the fields of its <c>stat</c>, at the numbers that <c>proc_pid_stat(5)</c> gives them.</summary>
    public static string[] FieldsOf(Tracee thread) =>
        Of(thread, "stat") is var text ? ["", "", .. text[text.LastIndexOf(')')..].TrimEnd().Split(' ')] : [];

    /// <summary>Gets the number of page faults of its process.</summary>
    public static long FaultsOf(Tracee thread) => FieldsOf(thread) is var fields
        ? long.Parse(fields[10], CultureInfo.InvariantCulture) + long.Parse(fields[12], CultureInfo.InvariantCulture)
        : 0;

    /// <summary>Gets the real numbers of the processes that it has created or adopted, including zombies.</summary>
    public static int[] ChildrenOf(Tracee thread) =>
        Numbers(Of(thread, FormattableString.Invariant($"task/{thread.Id}/children")));

    /// <summary>Gets the numbers in a text.</summary>
    public static int[] Numbers(string text) => Array.ConvertAll(
        text.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries),
        static word => (int)long.Parse(word, CultureInfo.InvariantCulture));
}
