using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using DurableCommands;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("bank", o => o.UseConfiguredEtcd()
    .AddJobs<AccountActor, Account, long>("accounts")
    .AddMessage<Deposit>().AddMessage<Transfer>().AddMessage<Fee>());

WebApplication app = builder.Build();
app.MapPut("/accounts/{id}", (string id, Account account, IJobs<Account> accounts) => accounts.PutAsync(id, account));
app.MapGet("/accounts/{id}", async (string id, IJobs<Account> accounts) =>
    await accounts.GetStatusAsync(id) is { } job ? Results.Text(job.Checkpoint ?? "0") : Results.NotFound());

app.MapPut("/accounts/{id}/deposits/{number}", (string id, string number, Deposit deposit, IJobs<Account> accounts) =>
    accounts.EnqueueAsync(id, deposit, id: $"deposit-{number}"));

app.MapPut("/accounts/{id}/transfers/{number}", (string id, string number, Transfer order, IJobs<Account> accounts) =>
    accounts.EnqueueAsync(id, order, id: $"transfer-{number}"));

app.MapPut("/accounts/{id}/fee", (string id, Fee fee, DateTimeOffset from, IJobs<Account> accounts) =>
    accounts.ScheduleAsync(id, "fee", fee, dueAt: from));
app.MapDelete("/accounts/{id}/fee", (string id, IJobs<Account> accounts) => accounts.CancelReminderAsync(id, "fee"));

await app.RunAsync();
