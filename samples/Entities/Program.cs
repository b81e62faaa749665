using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Entities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
builder.Logging.SetMinimumLevel(LogLevel.Warning);
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("bank", o => o.UseConfiguredEtcd().AddEntities<Account, Balance>("accounts"));
using IHost host = builder.Build();
await host.StartAsync();

IEntities<Balance> accounts = host.Services.GetRequiredService<IEntities<Balance>>();
long cents = await accounts.CallAsync<long>("ann", new Deposit(500), id: "request-1");
await accounts.CallAsync("ann", new Transfer("bob", 200), id: "request-2");

Console.WriteLine($"After the deposit, ann had {cents} cents.");
Console.WriteLine($"Now ann has {(await accounts.GetStateAsync("ann"))?.Cents}.");
await host.StopAsync();
