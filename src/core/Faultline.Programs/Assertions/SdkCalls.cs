using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Assertions;

/// <summary>Gives programs the library and the file of Antithesis's SDKs, and takes their messages.</summary>
/// <remarks>
/// Neither is on a disk: the calls that name them are answered here, so they exist in every sandbox and every image.
/// </remarks>
internal static class SdkCalls
{
    /// <summary>Each host has this folder, everybody may write there, and no fault of a disk strikes it.</summary>
    public const string OutputFolder = "/dev/shm";

    public const string OutputFile = OutputFolder + "/sdk.jsonl";

    private const string FormerOutputFile = OutputFolder + "/sdk.json";
    private const string LibraryName = "/libvoidstar.so", Library = "/usr/lib" + LibraryName;

    /// <summary>Adds the variables that name the file. With other values, failures would go unnoticed.</summary>
    public static ProgramOptions WithVariables(ProgramOptions program) => program with
    {
        Environment = new Dictionary<string, string>(program.Environment)
        {
            ["ANTITHESIS_OUTPUT_DIR"] = OutputFolder,
            ["ANTITHESIS_SDK_LOCAL_OUTPUT"] = OutputFile,
        },
    };

    /// <summary>Gets whether a call that has found nothing at the path in an argument asks for the library.</summary>
    public static bool NamesLibrary(ProgramThread thread, int argument) =>
        thread.Tracee.ReadText(thread.Arguments[argument], Library.Length + 1) == Library;

    /// <summary>Opens the library or the file for messages; null if the call means neither.</summary>
    /// <param name="thread">Who opens it.</param>
    /// <param name="path">The path from the root of the sandbox.</param>
    /// <param name="name">The address of the path that the program has given.</param>
    /// <param name="flags">The flags of the call.</param>
    public static Answer? Open(ProgramThread thread, string path, ulong name, int flags)
    {
        if (path.Contains("sdk.json", StringComparison.Ordinal)
            && Path.GetFullPath(path, "/") is OutputFile or FormerOutputFile)
        {
            PrepareFileInMemory(thread, name, flags);
            return thread.Open(() => new SdkOutput(thread.Machine));
        }

        // Programs that are linked with it bring a stub along, which the loader can find anywhere.
        if (!path.EndsWith(LibraryName, StringComparison.Ordinal) || (flags & O_ACCMODE) != O_RDONLY
            || (path != Library && thread.Sandbox.Files.StateAt(path) is null))
            return null;
        PrepareFileInMemory(thread, name, flags);
        if (thread.RunInKernel() is not (>= 0 and var descriptor)) return Answer.Done;
        using var file = SandboxFiles.OpenLink(thread.Tracee.DescriptorLink(descriptor), O_RDWR)
            ?? throw new ProgramException($"{thread.Process.Name} cannot get {Library}: too many files are open");
        RandomAccess.Write(file, VoidstarLibrary.Own, 0);
        return Answer.Done;
    }

    /// <summary>Answers the <c>write</c> with which the library sends one message.</summary>
    public static Answer Send(ProgramThread thread)
    {
        (_, ulong address, ulong length) = thread.Arguments;
        var content = new byte[Math.Min(length, InputLimits.PrintedLineBytes)];
        if (thread.Tracee.Read(address, content) < content.Length) return -EFAULT;
        thread.Machine.Log.Add(content);
        if (content.Length > 0) Take(thread.Process, SdkMessage.Parse(content) ?? [SdkMessage.OfOther(content)]);
        return content.Length;
    }

    /// <summary>Acts on the messages of a process.</summary>
    public static void Take(ProgramProcess process, IReadOnlyList<SdkMessage> messages)
    {
        var (table, host) = (process.Machine.Assertions, process.Host.Host.Id);
        foreach (var message in messages)
        {
            switch (message)
            {
                case SdkMessage.Declaration one:
                    table.Declare(one.Message, one.Kind, one.Place);
                    break;
                case SdkMessage.Evaluation one:
                    table.Evaluate(one.Message, one.Kind, one.Condition, host, one.Details, one.Place);
                    break;
                case SdkMessage.Guidance one:
                    table.Guide(one.Message, one.Value);
                    break;
                case SdkMessage.Setup:
                    table.IsSetupComplete = process.Root.HasCompletedSetup = true;
                    table.Say(host, "setup is complete");
                    break;
                case SdkMessage.Event one:
                    table.Say(host, $"event {one.Words}");
                    break;
                case SdkMessage.Bad one:
                    table.Refuse($"{process.Name} on {process.Host.Name} sends a message that {one.Reason}: "
                        + one.Words);
                    break;
            }
        }
    }

    /// <summary>
    /// Turns the call into one that creates an empty file without a name. The kernel can then answer for its size,
    /// its rights and its locks.
    /// </summary>
    public static void PrepareFileInMemory(ProgramThread thread, ulong path, int flags)
    {
        var end = path;
        while (thread.Tracee.TryRead<byte>(end, out var letter) && letter != 0) end++;
        thread.Tracee.Registers.Call = SystemCall.memfd_create;
        thread.Tracee.Registers.Arguments =
            CallArguments.Of([(long)end, (flags & O_CLOEXEC) != 0 ? MFD_CLOEXEC : 0]);
    }
}
