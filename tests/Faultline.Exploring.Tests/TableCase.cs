using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Exploring.Tests;

/// <summary>The case in which the nodes of a <see cref="Table"/> must agree.</summary>
internal static class TableCase
{
    public static SmallCase Of(Table table, int operations, int crashes, int duplicates, bool mayDisagree = false) => new()
    {
        Hosts = [.. Enumerable.Range(1, Table.Nodes).Select(NodeId.Node)],
        CreateNode = id => new TableNode(table, id.Number - 1),
        Operations =
        [
            .. Enumerable.Range(0, operations).Select(number =>
                new AskedOperation(NodeId.Client(number + 1), NodeId.Node(table.Asked(number) + 1), new Propose(0, "a"))),
        ],
        Crashes = crashes,
        Duplicates = duplicates,
        Constants = [table],
        Guarantees =
        [
            new ObservedGuarantee("agreement", (said, _) => !mayDisagree && said.DistinctBy(static one => one.Event.Digest).Count() > 1
                ? new CheckResult(Verdict.Broken, "two values")
                : new CheckResult(Verdict.Held, "one value")) { History = HistoryUse.None, IsLasting = true },
        ],
    };
}
