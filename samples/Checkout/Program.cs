// One program for three services: `store`, `payments`, and `shop faulty` or `shop fixed`.
using Checkout;

var builder = WebApplication.CreateEmptyBuilder(new());
builder.WebHost.UseKestrelCore();
builder.Logging.AddSimpleConsole().SetMinimumLevel(LogLevel.Warning);
builder.Services.AddRoutingCore().AddOpenApi();
var app = builder.Build();
using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(3) };

if (args is ["store"]) new Store().Map(app);
else if (args is ["payments"]) new Payments().Map(app);
else new Shop(http, isFixed: args is [_, "fixed"]).Map(app);

app.Run("http://0.0.0.0:8000");
