using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
builder.Logging.SetMinimumLevel(LogLevel.Warning);
builder.Services.AddEmbeddedEtcd("data"); // A store of its own, in the folder data.
builder.Services.AddActorOrchestrator("bank", o => o.UseEmbeddedEtcd().AddEntities<Account, Balance>("accounts"));
using IHost host = builder.Build();
await host.StartAsync();

IEntities<Balance> accounts = host.Services.GetRequiredService<IEntities<Balance>>();
long cents = await accounts["ann"].CallAsync(new Deposit(500));
Console.WriteLine($"Ann has {cents} cents."); // 500 more with each run.
await host.StopAsync();

internal sealed record Balance(long Cents);

internal sealed record Deposit(long Cents) : IEntityCommand<Balance, long>;

// When a handler returns, its state and its reply are committed together. If it throws, neither is.
internal sealed class Account : EntityActor<Balance>
{
    public Account()
        : base(new Balance(0))
    {
        On((Deposit deposit) =>
        {
            State = new Balance(State.Cents + deposit.Cents);
            return State.Cents;
        });
    }
}
