using Accounts;
using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("bank", o => o.UseConfiguredEtcd().AddEntities<Account, Balance>("accounts"));

WebApplication app = builder.Build();
RouteGroupBuilder account = app.MapGroup("/accounts/{id}");
account.MapPut("/deposits/{number}", (string id, string number, Deposit deposit, IEntities<Balance> accounts) =>
    accounts.CallAsync<long>(id, deposit, id: $"deposit-{number}"));
account.MapPut("/transfers/{number}", (string id, string number, Transfer transfer, IEntities<Balance> accounts) =>
    accounts.CallAsync<bool>(id, transfer, id: $"transfer-{number}"));
account.MapPost("/fee", (string id, Fee fee, IEntities<Balance> accounts) => accounts.CallAsync(id, fee));
account.MapDelete("", (string id, IEntities<Balance> accounts) => accounts.DeleteAsync(id));

account.MapGet("", async (string id, IEntities<Balance> accounts) =>
    await accounts.GetStateAsync(id) is { } balance ? Results.Ok(balance) : Results.NotFound());
app.MapGet("/accounts", (string? after, IEntities<Balance> accounts) => accounts.ListPageAsync(100, after));

await app.RunAsync();
