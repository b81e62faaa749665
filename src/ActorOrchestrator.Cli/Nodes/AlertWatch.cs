using System.Diagnostics.Metrics;
using System.Text.Json;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Google.Protobuf;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using OpenTelemetry;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>Brings the cluster's alerts to the log, a gauge and <c>/healthz</c>.</summary>
/// <remarks>They take all keys and an answer of every member, so only the leader computes them. It logs and exports
/// them, and leaves them under its lease for the <c>/healthz</c> of the others. Those look at etcd itself too, since a
/// full one takes no such key.</remarks>
internal sealed partial class AlertWatch(DashboardHost host, MemberClient client, ILogger<AlertWatch> log)
    : BackgroundService, IHealthCheck
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly CallOptions Call = new() { Deadline = Interval };
    private static readonly Concern Unknown = new(Severity.Warning, Area.Store, "alerts", "") { Code = "AO-API-9509" };

    private readonly AlertBook _book = new();
    private volatile Concern[] _shown = [];
    private volatile Concern[] _exported = [];
    private Look? _last;

    /// <summary>Never unhealthy: restarting this process would not help, and some probes restart by that.</summary>
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (_shown is not [var worst, .. var more])
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        // The endpoint needs no token, and the text of an alert can quote a row.
        string reason = $"{Values.Word(worst.Severity)}: {Alerts.TitleOf(worst)}"
            + $"{(more is [] ? "" : $", and {more.Length} more")}. Type `ao status`.";
        var data = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["code"] = worst.Code,
            ["since"] = worst.Since,
        };
        return Task.FromResult(HealthCheckResult.Degraded(reason, data: data!));
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using IDisposable untraced = SuppressInstrumentationScope.Begin();
        using var meter = new Meter("ActorOrchestrator");
        meter.CreateObservableGauge(
            "actororchestrator.alerts", () => _exported.Select(MeasurementOf), "{alert}", "1 for each alert.");
        Subject subject = await host.Subject.WaitAsync(stoppingToken);
        var reader = new ClusterReader(subject, client, Interval, host.Time, log);
        while (true)
        {
            await Task.Delay(_last?.Pause ?? Interval, host.Time, stoppingToken);
            try
            {
                await PollAsync(subject, reader, stoppingToken);
            }
            catch (Exception failed) when (failed is EtcdException or TimeoutException)
            {
                // The orchestrator logs what keeps it from etcd, and its own checks show it.
                NotPolled(failed.Message);
            }
            catch (Exception failed) when (!stoppingToken.IsCancellationRequested)
            {
                // What a background service throws ends the host, and with it the tasks and feeds.
                if (!_shown.Contains(Unknown))
                {
                    log.ReadFailed(Unknown.Code!, failed);
                }

                _shown = [Unknown];
            }
        }
    }

    private static Measurement<int> MeasurementOf(Concern alert) => new(
        1, new("severity", Values.Word(alert.Severity)), new("area", Values.Word(alert.Area)),
        new("subject", alert.Subject), new("code", alert.Code ?? ""));

    private static string KeyOf(Subject subject) => $"{subject.Root}{subject.ReservedPath}/alerts";

    private async Task PollAsync(Subject subject, ClusterReader reader, CancellationToken stop)
    {
        if (subject.Own!.Orchestrator.Leadership.IsLeader)
        {
            await LeadAsync(subject, reader, stop);
            return;
        }

        (_last, _exported) = (null, []);
        var look = new Look(host.Time.GetUtcNow())
        {
            Store = new(await new StoreReader(subject.Etcd, host.Time).ReadAsync(new([], []), stop)),
        };
        ImmutableArray<Concern> ofLeader = [];
        try
        {
            ofLeader = Read(await subject.Etcd.Kv.GetAsync(KeyOf(subject), Call, stop));
        }
        catch (EtcdException failed)
        {
            look = look with { Members = look.Members with { Failure = Failure.Of(failed) } };
        }

        // Without etcd nobody knows of a leader, and it is etcd that has to be named.
        bool lacksLeader = look.Members.Failure is null && (await subject.Own.StatusAsync(stop)).Leader is null;
        _book.Take([.. Alerts.OfStore(look), .. lacksLeader ? new[] { Alerts.NoLeader(subject.Root.Text) } : []]);
        _shown = [.. _book.Raised.Concat(ofLeader).DistinctBy(AlertBook.IdOf).OrderBy(alert => alert.Severity)];
    }

    private async Task LeadAsync(Subject subject, ClusterReader reader, CancellationToken stop)
    {
        if (_last is null)
        {
            _book.Take([]); // What it has raised as a follower was never logged.
        }

        (Look look, _) = await reader.ReadAsync(_last ?? new Look(host.Time.GetUtcNow()), stop);
        _last = look;
        (Concern[] begun, Concern[] ended) = _book.Take(Alerts.Of(look));
        _shown = _exported = [.. _book.Raised];
        foreach (Concern alert in ended)
        {
            Ended(alert.Area, alert.Subject, alert.Code ?? "no code");
        }

        foreach (Concern alert in begun)
        {
            Action<Area, string, string, string> raise = alert.Severity is Severity.Error ? ErrorRaised : WarningRaised;
            raise(alert.Area, alert.Subject, alert.Text, alert.Code ?? "no code");
        }

        if (look.Members.Value.FirstOrDefault(one => (one.Root, one.Member) == (subject.Root.Text, subject.Own!.Name))
            is { } own)
        {
            await StoreAsync(subject, Convert.ToInt64(own.Lease, 16), stop);
        }
    }

    // Compared with what is stored, not with the last write: the key may be the last leader's, or restored.
    private async Task StoreAsync(Subject subject, long lease, CancellationToken stop)
    {
        KeyValue? stored = await subject.Etcd.Kv.GetAsync(KeyOf(subject), Call, stop);
        if (Read(stored).Select(AlertBook.IdOf).SequenceEqual(_book.Raised.Select(AlertBook.IdOf))
            && (stored is null || stored.Lease == lease))
        {
            return;
        }

        ImmutableArray<Concern> withoutTexts = [.. _book.Raised.Select(alert => alert with { Text = "" })];
        await subject.Etcd.Kv.PutAsync(
            new PutRequest
            {
                Key = ByteString.CopyFromUtf8(KeyOf(subject)),
                Value = ByteString.CopyFromUtf8(
                    JsonSerializer.Serialize(withoutTexts, ApiJson.Default.ImmutableArrayConcern)),
                Lease = lease,
            },
            Call, stop);
    }

    private static ImmutableArray<Concern> Read(KeyValue? stored)
    {
        try
        {
            return stored is null
                ? []
                : JsonSerializer.Deserialize(stored.Value.Span, ApiJson.Default.ImmutableArrayConcern);
        }
        catch (JsonException)
        {
            return [Unknown]; // A later release has written it. A leader replaces it.
        }
    }

    [LoggerMessage(9300, LogLevel.Error, "Alert about {Area} {Subject}: {Text} ({Code})", EventName = "ErrorRaised")]
    private partial void ErrorRaised(Area area, string subject, string text, string code);

    [LoggerMessage(
        9301, LogLevel.Warning, "Alert about {Area} {Subject}: {Text} ({Code})", EventName = "WarningRaised")]
    private partial void WarningRaised(Area area, string subject, string text, string code);

    [LoggerMessage(
        9302, LogLevel.Information, "The alert about {Area} {Subject} has ended ({Code}).", EventName = "AlertEnded")]
    private partial void Ended(Area area, string subject, string code);

    [LoggerMessage(9303, LogLevel.Debug, "The alerts are not up to date: {Reason}", EventName = "AlertsNotPolled")]
    private partial void NotPolled(string reason);
}
