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
    if (etcd is null)
    {
        o.UseEmbeddedEtcd();
    }
    else
    {
        o.UseEtcd(etcd);
    }

    o.AddReactor<ShardAssigner>(ShardAssigner.Prefix);
});
builder.Build().Run();
