using ActorOrchestrator;
using ActorOrchestrator.Cluster;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Web;
using Cart_Service;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);

// The setting ConnectionStrings:etcd names a shared etcd. Only Development falls back to a private embedded store.
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("shop", o => o.UseConfiguredEtcd()
    .UseDirectCalls() // Replicas call each other's entities without storing the call first.
    .AddEntities<CartActor, CartState>("carts")
    .AddSchedule<CartReport>("report", "0 3 * * *"));
builder.Services.AddHealthChecks().AddActorOrchestrator();
builder.Services.AddActorOrchestratorWeb();
builder.Services.AddProblemDetails();
builder.Services.ConfigureHttpJsonOptions(json =>
{
    // A request that lacks a member gets a 400, instead of storing null.
    json.SerializerOptions.RespectNullableAnnotations = true;
    json.SerializerOptions.RespectRequiredConstructorParameters = true;
});

WebApplication app = builder.Build();
app.UseExceptionHandler(new ExceptionHandlerOptions { StatusCodeSelector = StatusOf });

// Every process answers, wherever the actor runs. A request that repeats its id is applied only once.
app.MapPut("/carts/{id}/items/{request}", (string id, string request, AddItem item, IEntities<CartState> carts) =>
    carts[id].CallAsync(item, id: request));
app.MapGet("/carts/{id}", async (string id, IEntities<CartState> carts) =>
    await carts[id].GetStateAsync() is { } cart ? Results.Ok(cart) : Results.NotFound());
app.MapHealthChecks("/livez", new() { Predicate = check => check.Tags.Contains("live") });
app.MapHealthChecks("/readyz", new() { Predicate = check => check.Tags.Contains("ready") });
app.MapActorOrchestratorWeb("/ao"); // The dashboard. It is read-only, and needs a token outside Development.
app.Run();

// After a 503, a client repeats its request with the same id.
static int StatusOf(Exception failure) => (failure as JobException)?.Code switch
{
    JobException.LimitExceededCode => 400,
    JobException.AlreadyAppliedCode => 409,
    JobException.StoreFailedCode or JobException.NoReplyCode or JobException.InboxFullCode => 503,
    _ => (failure as BadHttpRequestException)?.StatusCode ?? 500,
};
