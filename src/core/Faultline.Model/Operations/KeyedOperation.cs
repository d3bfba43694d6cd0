namespace Faultline.Model.Operations;

/// <summary>An operation on one of several objects of the same kind, such as one of many sets.</summary>
/// <param name="Key">The key of the object.</param>
/// <param name="Operation">The operation on the object. Its results are the same as without a key.</param>
public sealed record KeyedOperation(string Key, Operation Operation) : Operation
{
    /// <summary>Gets an operation without the key of its object, if it has one.</summary>
    /// <param name="operation">Any operation.</param>
    /// <returns>The operation on the object.</returns>
    public static Operation WithoutKey(Operation operation) =>
        operation is KeyedOperation keyed ? keyed.Operation : operation;

    public override string ToString() => $"{Operation} on key {Key}";
}
