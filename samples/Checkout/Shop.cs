namespace Checkout;

/// <summary>
/// Sells items, and charges for orders. Both of its bugs pass any test that sends one request at a time.
/// </summary>
internal sealed class Shop(HttpClient http, bool isFixed)
{
    private const string Store = "http://store:8000", Payments = "http://payments:8000";

    public void Map(WebApplication app)
    {
        app.MapOpenApi();
        app.MapPost("/items", (NewItem item) => Relay(http.PostAsJsonAsync($"{Store}/items", item)));
        app.MapGet("/items/{id}", (int id) => Relay(http.GetAsync(new Uri($"{Store}/items/{id}"))));
        app.MapPost("/orders", PlaceOrder);
        app.MapGet("/orders/{id}", (int id) => Relay(http.GetAsync(new Uri($"{Store}/orders/{id}"))));
        app.MapPost("/orders/{id}/pay", Pay);
    }

    private static async Task<IResult> Relay(Task<HttpResponseMessage> call)
    {
        using var response = await call;
        var body = await response.Content.ReadAsStringAsync();
        return Results.Text(body, "application/json", statusCode: (int)response.StatusCode);
    }

    private async Task<IResult> PlaceOrder(NewOrder order)
    {
        if (await Find<Item>($"items/{order.ItemId}") is not { } item) return Results.NotFound();
        if (item.Stock < order.Quantity) return Results.Conflict();

        // The race: another order can take the stock right here. The fix lets the store check it in the same step.
        return await Relay(http.PostAsJsonAsync($"{Store}/orders?ifInStock={isFixed}", order));
    }

    private async Task<IResult> Pay(int id)
    {
        if (await Find<Order>($"orders/{id}") is not { } order) return Results.NotFound();
        if (order.Paid) return Results.Conflict();

        // The double charge: if the request fails after this call, the customer tries again. The fix is a key.
        using var charge = new HttpRequestMessage(HttpMethod.Post, $"{Payments}/charges");
        charge.Content = JsonContent.Create(new { amount = 500 * order.Quantity });
        if (isFixed) charge.Headers.Add("Idempotency-Key", $"order-{id}");
        using var charged = await http.SendAsync(charge);
        charged.EnsureSuccessStatusCode();

        return await Relay(http.PutAsJsonAsync($"{Store}/orders/{id}", order with { Paid = true }));
    }

    private async Task<T?> Find<T>(string path) where T : class
    {
        using var response = await http.GetAsync(new Uri($"{Store}/{path}"));
        if (response.StatusCode == System.Net.HttpStatusCode.NotFound) return null;
        return await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<T>();
    }
}
