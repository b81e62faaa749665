using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using DurableCommands;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddConfiguredEtcd("data");
builder.Services.AddActorOrchestrator("search", o => o.UseConfiguredEtcd()
    .AddJobs<ImporterActor, Tenant, Progress>("importers")
    .AddJobs<IndexerActor, SearchIndex>("indexers", jobs => jobs.Declare("main", new SearchIndex("Main")))
    .AddMessage<Import>().AddMessage<Publish>().AddMessage<DailyImport>().AddMessage<IndexRows>());

WebApplication app = builder.Build();
app.MapPut("/tenants/{id}", (string id, Tenant tenant, IJobs<Tenant> importers) => importers.PutAsync(id, tenant));
app.MapGet("/tenants/{id}", async (string id, IJobs<Tenant> importers) =>
    await importers.GetStatusAsync(id) is { } job ? Results.Text(job.Checkpoint ?? "{}") : Results.NotFound());

app.MapPut("/tenants/{id}/imports/{number}", (string id, string number, Import import, IJobs<Tenant> importers) =>
    importers.EnqueueAsync(id, import, id: $"import-{number}"));

app.MapPut("/tenants/{id}/releases/{number}", (string id, string number, Publish publish, IJobs<Tenant> importers) =>
    importers.EnqueueAsync(id, publish, id: $"release-{number}"));

app.MapPut("/tenants/{id}/daily", (string id, DailyImport daily, DateTimeOffset from, IJobs<Tenant> importers) =>
    importers.ScheduleAsync(id, "daily", daily, dueAt: from));
app.MapDelete("/tenants/{id}/daily", (string id, IJobs<Tenant> importers) =>
    importers.CancelReminderAsync(id, "daily"));

await app.RunAsync();
