using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Akka.Hosting;
using Tenant_Service;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
string? etcd = builder.Configuration["etcd"];
if (etcd is null)
{
    builder.Services.AddEmbeddedEtcd("data");
}

builder.Services.AddActorOrchestrator("shop", o => (etcd is null ? o.UseEmbeddedEtcd() : o.UseEtcd(etcd))
    .AddJobs<TenantActor, Tenant, long>("tenants")
    .AddLeaderActor<LeaderActor>("leader")
    .AddMessage<Order>().AddMessage<long>().AddMessage<string>());

// Every process answers, wherever the actor runs.
WebApplication app = builder.Build();
app.MapGet("/tenants", (IJobs<Tenant> jobs) => jobs.ListAsync());
app.MapPut("/tenants/{id}", (string id, Tenant tenant, IJobs<Tenant> jobs) => jobs.PutAsync(id, tenant));
app.MapPost("/tenants/{id}/orders", (string id, IJobs<Tenant> jobs) => jobs.AskAsync<long>(id, new Order()));
app.MapGet("/leader", (IRequiredActor<LeaderActor> leader) => leader.ActorRef.Ask<string>("who"));
app.Run();
