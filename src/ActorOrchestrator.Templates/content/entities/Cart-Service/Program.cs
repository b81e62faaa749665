using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Web;
using Cart_Service;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);

// The setting ConnectionStrings:etcd names a shared etcd. Only Development falls back to a private embedded store.
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("shop", o => o.UseConfiguredEtcd()
    .AddEntities<CartActor, CartState>("carts")
    .AddSchedule<CartReport>("report", "0 3 * * *"));
builder.Services.AddHealthChecks().AddActorOrchestrator();
builder.Services.AddActorOrchestratorWeb();
builder.Services.AddProblemDetails();

WebApplication app = builder.Build();
app.UseExceptionHandler(new ExceptionHandlerOptions { StatusCodeSelector = StatusOf });

// Every process answers, wherever the actor runs. A request that repeats its id gets the first reply.
app.MapPut("/carts/{id}/items/{request}", (string id, string request, AddItem item, IEntities<CartState> carts) =>
    carts.CallAsync<int>(id, item, id: request));
app.MapGet("/carts/{id}", async (string id, IEntities<CartState> carts) =>
    await carts.GetStateAsync(id) is { } cart ? Results.Ok(cart) : Results.NotFound());
app.MapHealthChecks("/livez", new() { Predicate = check => check.Tags.Contains("live") });
app.MapHealthChecks("/readyz", new() { Predicate = check => check.Tags.Contains("ready") });
app.MapActorOrchestratorWeb("/ao"); // The dashboard. By default it is read-only, and serves only this machine.
app.Run();

// After a 503, a client repeats its request with the same id.
static int StatusOf(Exception failure) => (failure as JobException)?.Code switch
{
    JobException.LimitExceededCode => 400,
    JobException.StoreFailedCode or JobException.NoReplyCode or JobException.InboxFullCode => 503,
    _ => (failure as BadHttpRequestException)?.StatusCode ?? 500,
};
