using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Shard_Service;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);

// The setting ConnectionStrings:etcd names a shared etcd. Only Development falls back to a private embedded store.
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator(
    "shards", o => o.UseConfiguredEtcd().AddReactor<ShardAssigner>(ShardAssigner.Prefix));
builder.Build().Run();
