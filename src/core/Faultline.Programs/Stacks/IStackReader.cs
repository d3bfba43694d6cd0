using Faultline.Programs.Machines;
using Faultline.Programs.Sessions;
using Faultline.Programs.Stacks.Runtimes;

namespace Faultline.Programs.Stacks;

/// <summary>Gets stacks from one runtime. It may ruin the process, so the run must be thrown away.</summary>
/// <remarks>To add a runtime, write its file and list it in <see cref="All"/>. If in doubt, return no frames.</remarks>
internal interface IStackReader
{
    static IReadOnlyList<IStackReader> All { get; } =
    [
        new GoStacks(), new JavaStacks(), new DotNetStacks(), new NodeStacks(), new PhpStacks(), new RubyStacks(),
        new PythonStacks(),
    ];

    /// <summary>Gets what the runtime must load at its start; null if it needs nothing.</summary>
    StackHook? Hook => null;

    /// <summary>Gets the virtual time for which its output is awaited.</summary>
    TimeSpan Patience => TimeSpan.FromSeconds(2);

    /// <summary>Gets whether a process has this runtime.</summary>
    bool Runs(ProcessCode code);

    /// <summary>Acts before the request that will cause a call, if the processes have loaded the hook.</summary>
    void Prepare(ProgramHost caller, CallPoint call)
    {
    }

    /// <summary>Makes the runtime show the stack of a thread, which is paused right after it has sent a call.</summary>
    void Ask(Sender sender);

    /// <summary>Reads that stack.</summary>
    /// <returns>The result; null if the runtime may still be printing.</returns>
    StackReading? Read(Sender sender);

    /// <summary>Reads the application's frames of an error in a log; none if it has another form.</summary>
    /// <param name="log">The lines of the log.</param>
    /// <param name="message">The index of the line with the error's message.</param>
    IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message);
}
