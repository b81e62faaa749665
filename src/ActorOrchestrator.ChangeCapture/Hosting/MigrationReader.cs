using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>Keeps <see cref="KnownMigrations"/> up to date with the status of a feed that has routes to actors.
/// </summary>
/// <remarks>It polls, because a watch would deliver each checkpoint. A delivery that comes first fails and is retried.
/// </remarks>
internal sealed class MigrationReader(string feed, KnownMigrations known, Func<CaptureScope> find) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        CaptureScope scope = find();
        var journal = new FeedJournal(scope, feed);
        string key = $"{scope.Keys.Statuses.At(feed).Key}";
        ByteString last = ByteString.Empty;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                KeyValue? status = await scope.Etcd.Kv.GetAsync(key, cancellationToken: stoppingToken)
                    .ConfigureAwait(false);
                ImmutableArray<RoutedTables> tables =
                    (status is null ? null : StoredJson.Read<StatusRecord>(status.Value.Span).Value?.Columns?.Tables)
                    ?? [];
                if (StoredJson.Write(tables) is var text && text != last)
                {
                    known.Set(feed, tables);
                    last = text;
                }
            }
            catch (EtcdException failure)
            {
                journal.Warn(new Finding("AO-CAP-8306", failure.Message));
            }

            await scope.PauseAsync(Interval, stoppingToken).ConfigureAwait(false);
        }
    }
}
