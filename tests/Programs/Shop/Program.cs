using Microsoft.AspNetCore.DataProtection;
using Shop;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Prices>();
builder.Services.AddAntiforgery();
builder.Services.AddHttpClient("mailer", http => http.BaseAddress = new Uri(builder.Configuration["Mailer:Url"]!));
if (builder.Configuration["Keys"] is { } keys)
    builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(keys));
if (builder.Configuration["Own"] is not null)
    builder.Services.AddSingleton<TimeProvider, ClosingTime>().AddSingleton<IHostLifetime, ShopLifetime>();

var app = builder.Build();
app.UseHttpsRedirection();
app.MapGet("/", (IConfiguration settings, IHostEnvironment environment) => string.Join(
    '|', settings["Greeting"], settings["Mode"], environment.EnvironmentName, environment.ApplicationName, Starts.Count));
app.MapGet("/price/{of}", (string of, Prices prices) => prices.Of(of));
app.MapGet("/year", (IServiceProvider services) => services.GetService<TimeProvider>()?.GetUtcNow().Year);
app.MapGet("/keys", () => Directory.GetFiles(builder.Configuration["Keys"]!).Length);
app.MapGet("/login", (IDataProtectionProvider keys) => keys.CreateProtector("login").Protect("ann"));
app.MapGet("/user/{token}", (string token, IDataProtectionProvider keys) =>
    keys.CreateProtector("login").Unprotect(token));
app.MapPost("/order/{what}", async (string what, IHttpClientFactory clients, Prices prices) =>
{
    var answer = await clients.CreateClient("mailer").PostAsync($"mail/{what} for {prices.Of(what)}", null);
    answer.EnsureSuccessStatusCode();
});
Starts.Count++;
app.Run();
