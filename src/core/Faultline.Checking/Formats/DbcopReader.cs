using Faultline.Model.Operations;

namespace Faultline.Checking.Formats;

/// <summary>Reads dbcop's JSON: sessions of transactions, each a list of reads and writes of versions.</summary>
/// <remarks>
/// <c>{"data": [[{"events": [{"Write": {"variable": 0, "version": 1}}], "committed": true}]]}</c>, or only the list of sessions. An
/// event may also be short: <c>["w", 0, 1]</c>. Only the order within each session is known. A null version is the initial one.
/// </remarks>
internal static class DbcopReader
{
    /// <summary>The whole file may be one object, with a list of sessions, each a list of transactions.</summary>
    private const int TransactionDepth = 4;

    public static HistoryFile Read(TextScanner input)
    {
        var transactions = new List<(long Session, long Id, int Line, List<TransactionStep> Steps)>();
        var session = 0L;
        foreach (var form in new FormReader(input, isJson: true, TransactionDepth).ReadAll())
        {
            var sessions = form.IsSequence ? [form]
                : Field(form, "data")?.Items ?? throw form.Wrong("a dbcop history must have its sessions in \"data\"");
            foreach (var one in sessions)
            {
                foreach (var transaction in one.Items)
                    transactions.Add((session, IsCommitted(transaction) ? transactions.Count : -1, transaction.Line, StepsOf(transaction)));
                session++;
            }
        }

        return new HistoryFile(SessionTextReader.Assemble(transactions), "dbcop", HasTimes: false, "rw-register");
    }

    private static bool IsCommitted(Form transaction) => Field(transaction, "committed") is not { Kind: FormKind.Boolean, Text: "false" };

    private static List<TransactionStep> StepsOf(Form transaction)
    {
        var events = Field(transaction, "events") ?? throw transaction.Wrong("a transaction must have its reads and writes in \"events\"");
        return [.. events.Items.Select(StepOf)];
    }

    private static TransactionStep StepOf(Form one)
    {
        var (kind, variable, version) = one switch
        {
            { Kind: FormKind.Map, Items: [{ Text: "Read" or "Write" } name, var access] } =>
                (name.Text, Field(access, "variable"), Field(access, "version")),
            { Kind: FormKind.Vector, Items: [{ Text: "r" or "w" } name, var first, var second] } =>
                (name.Text == "r" ? "Read" : "Write", first, second),
            _ => ("", null, null),
        };
        var value = version is { IsNil: false } ? version.ToString() : null;
        return variable is { IsNil: false } && (kind == "Read" || value is not null)
            ? new TransactionStep(kind == "Read" ? StepKind.Read : StepKind.Write, variable.ToString(), value)
            : throw one.Wrong("""
                an event must have the form {"Read": {"variable": 0, "version": 1}}, or the same with "Write", or ["r", 0, 1]
                """);
    }

    private static Form? Field(Form map, string name)
    {
        for (var i = 0; map.Kind == FormKind.Map && i < map.Items.Count; i += 2)
            if (map.Items[i].Text == name) return map.Items[i + 1];
        return null;
    }
}
