using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Hosting;

/// <summary>Which keys of a store belong to an orchestrator, and which of those its user would miss. Pure.</summary>
internal sealed class OrchestratorKeys
{
    private readonly ReservedKeys _reserved;
    private readonly string[] _data;
    private readonly string[] _rewrittenAtStart;

    public OrchestratorKeys(OrchestratorSetting setting)
    {
        KeyPrefix[] all =
            [.. setting.Options.Reactors.Select(reactor => reactor.Prefix).Prepend(setting.Root).Distinct()];
        Prefixes = [.. all.Where(prefix => !all.Any(outer => !outer.Equals(prefix) && outer.Contains(prefix)))];

        var jobs = new JobKeys(setting.Reserved.Root);
        string specs = JobKeys.PrefixOf(jobs.Specs);
        IEnumerable<string> partitions = setting.Options.Jobs
            .Where(kind => kind.Entities is not null)
            .Select(kind => $"{specs}{IdText.Escape(kind.Name)}/");
        _reserved = setting.Reserved;
        var entities = new EntityInboxKeys(jobs.Inbox.Root);
        _data = [specs, jobs.CheckpointsPrefix, jobs.Inbox.All.Text, entities.Entities];
        _rewrittenAtStart = [entities.EntityLayout(kind: ""), .. partitions];
    }

    /// <summary>None contains another.</summary>
    public ImmutableArray<KeyPrefix> Prefixes { get; }

    public bool Contains(KeyValue stored) => Prefixes.Any(prefix => prefix.Contains(new EtcdKey(stored.Key)));

    /// <summary>Whether it is a job, a checkpoint, an entity, a command or a key of a reactor, and outlives its
    /// process.</summary>
    public bool IsData(KeyValue stored)
    {
        if (stored.Lease != 0)
        {
            return false;
        }

        string key = stored.Key.ToStringUtf8();
        return !_reserved.Has(new EtcdKey(stored.Key)) || (IsBelow(_data) && !IsBelow(_rewrittenAtStart));

        bool IsBelow(string[] prefixes) => prefixes.Any(prefix => key.StartsWith(prefix, StringComparison.Ordinal));
    }
}
