using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.Hosting;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
builder.Services.AddEmbeddedEtcd("data");
builder.Services.AddChangeCapture("shop", o => o.UseEmbeddedEtcd().AddKafka().AddFeed("outbox.yaml"));
builder.Build().Run();
