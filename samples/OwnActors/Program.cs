using ActorOrchestrator;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;
using OwnActors;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Database>();
builder.Services.AddOrchestrators().AddAkka("app", akka => akka.WithOrchestrator("app", o => o
    .UseEtcd(builder.Configuration["etcd"] ?? "https://127.0.0.1:2379")
    .AddJobs<TenantActor, Tenant, Position>("tenants")
    .AddSingleton<BillingActor>("billing")
    .AddMessage<SyncNow>().AddMessage<Synced>().AddMessage<Invoice>().AddMessage<Booked>()));

// Metrics, traces and logs go to the collector that this variable names. Without it nothing is sent.
if (builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] is { Length: > 0 })
{
    builder.Services.AddOpenTelemetry()
        .WithMetrics(metrics => metrics.AddMeter("ActorOrchestrator"))
        .WithTracing(traces => traces.AddSource("ActorOrchestrator"))
        .UseOtlpExporter();
}

WebApplication app = builder.Build();
app.MapPut("/tenants/{id}", (string id, Tenant tenant, IJobs<Tenant> jobs) => jobs.PutAsync(id, tenant));
app.MapGet("/tenants/{id}", (string id, IJobs<Tenant> jobs) => jobs.GetStatusAsync(id));
app.MapDelete("/tenants/{id}", (string id, IJobs<Tenant> jobs) => jobs.DeleteAsync(id));

app.MapPost("/tenants/{id}/sync", async (string id, IJobs<Tenant> jobs) =>
{
    try
    {
        return Results.Ok(await jobs.AskAsync<Synced>(id, new SyncNow()));
    }
    catch (JobException failure)
    {
        return Results.Problem(failure.Message, statusCode: failure switch
        {
            { IsOutcomeUnknown: true } => 504,
            { ExceptionType: not null } => 422, // The actor has replied with a Status.Failure.
            _ => 503,
        });
    }
});

app.MapPost("/invoices", (Invoice invoice, IRequiredActor<BillingActor> billing) =>
    billing.ActorRef.Ask<Booked>(invoice, TimeSpan.FromSeconds(40)));

app.Run();
