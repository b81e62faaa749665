using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Compacts etcd as the <see cref="CompactionPlan"/> says.</summary>
/// <remarks>Every process notes the revisions, so that a new leader need not wait for a whole interval.</remarks>
internal sealed class CompactionClient(OrchestratorSetting setting, StoreQuota quota, TimeSpan interval)
{
    private const string Code = "AO-TRE-2708", Subject = "compaction";

    private readonly CompactionPlan _plan = new(interval);
    private TimeSpan _refusedUntil = TimeSpan.MinValue;

    /// <exception cref="EtcdException">etcd is unavailable.</exception>
    public async Task RunAsync(bool isResponsible, CancellationToken stop)
    {
        TimeSpan now = setting.Now;
        if (!isResponsible)
        {
            setting.Jobs.Clear(Code, Subject);
        }

        bool watchesSize = isResponsible && now >= _refusedUntil;
        if (!watchesSize && !_plan.IsDue(now))
        {
            return;
        }

        var read = new RangeRequest { Key = setting.Reserved.SchemaVersion.Bytes, CountOnly = true };
        RangeResponse found = await setting.Etcd.Kv.RangeAsync(read, default, stop).ConfigureAwait(false);
        double share = watchesSize ? await ReadShareAsync(stop).ConfigureAwait(false) : 0;
        long revision = _plan.Next(now, found.Header.Revision, share);
        if (isResponsible && revision > 0)
        {
            await CompactAsync(revision, stop).ConfigureAwait(false);
        }
    }

    private async Task<double> ReadShareAsync(CancellationToken stop)
    {
        try
        {
            StatusResponse status = await setting.Etcd.Maintenance.StatusAsync(default, stop).ConfigureAwait(false);
            return (await quota.UsageOfAsync(status).ConfigureAwait(false)).Share;
        }
        catch (EtcdException denied) when (denied.Is(EtcdErrorTexts.PermissionDenied))
        {
            // Some releases tell their status only to root. The compaction by time shows whether that is allowed.
            _refusedUntil = setting.Now + interval;
            return 0;
        }
    }

    private async Task CompactAsync(long revision, CancellationToken stop)
    {
        try
        {
            await setting.Etcd.Kv.CompactAsync(new() { Revision = revision }, default, stop).ConfigureAwait(false);
            setting.Jobs.Clear(Code, Subject);
        }
        catch (EtcdException late) when (late.Is(EtcdErrorTexts.Compacted) || late.Is(EtcdErrorTexts.FutureRevision))
        {
            // Someone else has compacted further, or etcd was restored.
            setting.Jobs.Clear(Code, Subject);
        }
        catch (EtcdException refused) when (StoreFailure.Of(refused).IsDenial || refused.Class is ErrorClass.Permanent)
        {
            string reason = $"etcd refuses the compaction: {refused.Text}. CompactionInterval needs the role root.";
            if (setting.Jobs.Set(Code, Subject, reason))
            {
                setting.Telemetry.CompactionRefused(Code, refused.Text);
            }
        }
    }
}
