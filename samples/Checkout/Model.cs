namespace Checkout;

internal sealed record NewItem(string Name, int Stock);

internal sealed record Item(int Id, string Name, int Stock);

internal sealed record NewOrder(int ItemId, int Quantity);

internal sealed record Order(int Id, int ItemId, int Quantity, bool Paid);
