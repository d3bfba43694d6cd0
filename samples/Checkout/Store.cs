namespace Checkout;

/// <summary>Stands for a database: each request is one transaction.</summary>
internal sealed class Store
{
    private readonly Lock _gate = new();
    private readonly List<Item> _items = [];
    private readonly List<Order> _orders = [];

    public void Map(WebApplication app)
    {
        app.MapPost("/items", (NewItem item) => Atomically(() => AddItem(item)));
        app.MapGet("/items/{id}", (int id) => Atomically(() => Find(_items, id)));
        app.MapPost("/orders", (NewOrder order, bool ifInStock) => Atomically(() => AddOrder(order, ifInStock)));
        app.MapGet("/orders/{id}", (int id) => Atomically(() => Find(_orders, id)));
        app.MapPut("/orders/{id}", (int id, Order order) => Atomically(() => Results.Ok(_orders[id - 1] = order)));
    }

    private static IResult Find<T>(List<T> rows, int id) =>
        rows.ElementAtOrDefault(id - 1) is { } row ? Results.Ok(row) : Results.NotFound();

    private IResult AddItem(NewItem item)
    {
        _items.Add(new Item(_items.Count + 1, item.Name, item.Stock));
        return Results.Created($"/items/{_items.Count}", _items[^1]);
    }

    private IResult AddOrder(NewOrder order, bool ifInStock)
    {
        var item = _items[order.ItemId - 1];
        if (ifInStock && item.Stock < order.Quantity) return Results.Conflict();
        _items[item.Id - 1] = item with { Stock = item.Stock - order.Quantity };
        _orders.Add(new Order(_orders.Count + 1, item.Id, order.Quantity, Paid: false));
        return Results.Created($"/orders/{_orders.Count}", _orders[^1]);
    }

    private IResult Atomically(Func<IResult> transaction)
    {
        lock (_gate) return transaction();
    }
}
