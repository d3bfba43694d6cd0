using System.Text.Json.Nodes;

namespace Faultline.Programs.BuiltIn;

/// <summary>Reads and changes a register, a set or a counter, until it is asked to end.</summary>
/// <param name="Step">The kind of its changes: <c>write</c>, <c>add</c> or <c>increment</c>.</param>
/// <param name="Change">The request for one.</param>
/// <param name="Read">The request for a read.</param>
/// <param name="Timeout">The longest wait for an answer.</param>
/// <param name="Pause">The mean time between two operations.</param>
internal sealed record BuiltInClient(string Step, Request Change, Request Read, TimeSpan Timeout, TimeSpan Pause)
    : BuiltInProgram
{
    private const int MaxTrialReads = 10;

    /// <summary>Gets the steps of all clients; null if each chooses its own.</summary>
    public IReadOnlyList<ScriptStep>? Script { get; init; }

    public bool IsSet => Step == "add";

    public override void Start(BuiltInProcess process)
    {
        var (turns, operations) = (new ClientTurns(process, this), new Operations(process, IsSet, Timeout));
        var trialReads = IsSet && !Read.Takes ? MaxTrialReads : 0;
        turns.Next(Perform);

        void Perform(string kind, long number)
        {
            if (kind == "read")
            {
                operations.Read(Read, new JsonObject { ["seed"] = number }, _ => turns.Next(Perform));
                return;
            }

            var (function, value) = (Step == "write" ? Step : "add", Step == "increment" ? 1 : number);
            operations.Change(Change, function, value, new JsonObject { ["step"] = Step, ["seed"] = number }, isDone =>
            {
                if (isDone && trialReads > 0) process.Soon(TryReading);
                else turns.Next(Perform);
            });
        }

        // A first read shows that reading works. If the final one fails, the server is to blame, and not the request.
        void TryReading() => operations.Read(Read, new JsonObject { [Operations.Mark] = Operations.Trial }, hasValue =>
        {
            trialReads = hasValue ? 0 : trialReads - 1;
            turns.Next(Perform);
        });
    }
}
