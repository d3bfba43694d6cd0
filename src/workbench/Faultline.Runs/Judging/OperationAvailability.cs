namespace Faultline.Workbench.Judging;

/// <summary>What an operation does while a service is away.</summary>
/// <param name="Operation">The operation, such as <c>POST /carts</c>.</param>
/// <param name="Outage">The service and its state, such as <c>db slow</c> or <c>db down</c>.</param>
/// <param name="Behavior"><c>works</c>, <c>fails fast</c> or <c>hangs</c>.</param>
public sealed record OperationAvailability(string Operation, string Outage, string Behavior);
