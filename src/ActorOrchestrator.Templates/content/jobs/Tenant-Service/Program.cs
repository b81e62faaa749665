using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Web;
using Akka.Actor;
using Akka.Hosting;
using Tenant_Service;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);

// The setting ConnectionStrings:etcd names a shared etcd. Only Development falls back to a private embedded store.
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("shop", o => o.UseConfiguredEtcd()
    .AddJobs<TenantActor, TenantInfo, long>("tenants")
    .AddSingleton<SetupActor>("setup")
    .AddMessage<PlaceOrder>().AddMessage<long>().AddMessage<string>());
builder.Services.AddActorOrchestratorWeb();

// Every process answers, wherever the actor runs.
WebApplication app = builder.Build();
app.MapGet("/tenants", (IJobs<TenantInfo> jobs) => jobs.ListAsync());
app.MapPut("/tenants/{id}", (string id, TenantInfo tenant, IJobs<TenantInfo> jobs) => jobs.PutAsync(id, tenant));
app.MapPost("/tenants/{id}/orders", (string id, IJobs<TenantInfo> jobs) => jobs.AskAsync<long>(id, new PlaceOrder()));
app.MapGet("/singleton", (IRequiredActor<SetupActor> setup) => setup.ActorRef.Ask<string>("who"));
app.MapActorOrchestratorWeb("/ao"); // The dashboard. It is read-only, and needs a token outside Development.
app.Run();
