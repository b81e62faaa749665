using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Warns before checkpoints and messages have filled etcd. It asks only while this process writes, or while
/// the warning stands.</summary>
internal sealed class QuotaClient(JobHost host)
{
    private const string Subject = "quota";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly StoreQuota _quota =
        new(new EtcdCommitStore(host.Setting.Etcd), host.Keys.Inbox.Quota,
            host.Setting.Options.Advanced.AssumedQuotaBytes);

    private readonly StoreContents _contents =
        new(new EtcdCommitStore(host.Setting.Etcd), host.Keys.Inbox.Root, host.Setting.Time);

    private TimeSpan _notBefore = TimeSpan.MinValue;

    public void OnWrite()
    {
        if (host.Setting.Now >= _notBefore)
        {
            Check();
        }
    }

    private void Check()
    {
        _notBefore = host.Setting.Now + Interval;
        _ = CheckAsync();
    }

    private async Task CheckAsync()
    {
        StoreUsage? usage = null;
        string contents = "";
        try
        {
            StatusResponse status = await new EtcdCommitStore(host.Setting.Etcd).StatusAsync().ConfigureAwait(false);
            usage = await _quota.UsageOfAsync(status).ConfigureAwait(false);
            contents = usage.IsNearlyFull ? await _contents.DescribeAsync(usage).ConfigureAwait(false) : "";
        }
        catch (EtcdException refused) when (refused.Is(EtcdErrorTexts.PermissionDenied))
        {
            host.Later(OnDenied);
        }
        catch (Exception failure) when (failure is EtcdException or ObjectDisposedException)
        {
            // What keeps etcd from answering shows in the writes. What was known last stands.
        }

        host.Later(() => OnUsage(usage, contents));
    }

    // Some releases of etcd 3.5 and 3.6 tell their status only to root, and their metrics may be on another port.
    private void OnDenied()
    {
        _notBefore = TimeSpan.MaxValue;
        host.Telemetry.Troubled(
            "AO-JOB-0314",
            "etcd does not tell its size to this login, so there is no warning before it is full. Upgrade etcd to its "
            + "latest patch release, or monitor its own metrics.");
    }

    private void OnUsage(StoreUsage? usage, string contents)
    {
        if (usage is null)
        {
            return;
        }

        if (!usage.IsNearlyFull)
        {
            host.Setting.Jobs.Clear("AO-JOB-0314", Subject);
            return;
        }

        host.Trouble("AO-JOB-0314", Subject, $"{usage.Describe()}. {contents}");
        host.After($"#{Subject}", Interval, Check);
    }
}
