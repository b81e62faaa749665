using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Shard_Service;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
string? etcd = builder.Configuration["etcd"];
if (etcd is null)
{
    builder.Services.AddEmbeddedEtcd("data");
}

builder.Services.AddActorOrchestrator("shards", o =>
{
    _ = etcd is null ? o.UseEmbeddedEtcd() : o.UseEtcd(etcd);
    o.AddReactor<ShardAssigner>(
        ShardAssigner.Prefix, configure: reactor => reactor.Advanced.IdleTickInterval = TimeSpan.FromSeconds(10));
});
builder.Build().Run();
