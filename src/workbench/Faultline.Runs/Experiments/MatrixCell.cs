namespace Faultline.Workbench.Experiments;

/// <summary>The place of an experiment in the matrix.</summary>
/// <param name="Table">What its rows are, such as <c>service</c>, <c>connection</c> or <c>data</c>.</param>
/// <param name="Row">The row, such as <c>db</c> or <c>api → db</c>.</param>
/// <param name="Column">The column, such as <c>crash 3s</c>.</param>
public sealed record MatrixCell(string Table, string Row, string Column)
{
    internal const string Services = "service", Connections = "connection";
    internal const string Operations = "data", Deployments = "deployment";
}
