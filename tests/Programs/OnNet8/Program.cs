using OnNet8;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Guests>();

var app = builder.Build();
app.MapGet("/runtime", () => Environment.Version.Major);
app.MapPost("/guests/{name}", (string name, Guests guests) => guests.Add(name));
app.Run();
