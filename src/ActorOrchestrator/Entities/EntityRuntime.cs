using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Entities;

/// <summary>What the partitions and the callers of entities share in one orchestrator. Thread-safe.</summary>
internal sealed class EntityRuntime
{
    private readonly Action<CallGroup> _sendHere;
    private readonly Dictionary<string, StateWatchClient> _watches;
    private readonly OwnerActivity _ownActivity = new();

    public EntityRuntime(OrchestratorSetting setting)
    {
        var jobs = new JobKeys(setting.Reserved.Root);
        var store = new EtcdCommitStore(setting.Etcd);
        var space = new StoreSpace(store, jobs.Inbox, setting.Time, setting.Options.Advanced.AssumedQuotaBytes);
        Keys = new EntityInboxKeys(jobs.Inbox.Root);
        Inboxes = JobClient.InboxesOf(setting);
        Partitions = new LocalPartitions(setting.Options.Jobs);
        Declines = new DeclineLog(setting);
        Checks = new InboxChecks(Partitions, store, space, Declines);
        _sendHere = SendHere;
        DestinationOfSaves = new EntityDestination(store, Keys, space, setting.Time);
        Store = Inboxes.Sender.For((own, room) => new EntityDestination(own, Keys, room, setting.Time));
        _watches = setting.Options.Jobs.Where(kind => kind.Entities is not null).ToDictionary(
            kind => kind.Name, kind => new StateWatchClient(setting, new(Keys, kind.Name)), StringComparer.Ordinal);
        Sender = new EntitySender(setting, Store, FindRoute);
        Openings = new OpeningGate(setting.Continuations);
        Room = new StoreRoom(space, setting.Time);
        long heapBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        Memory = EntityMemory.Of(setting.Options.Advanced.EntityMemoryBytes, heapBytes);
    }

    public EntityInboxKeys Keys { get; }

    public InboxClient Inboxes { get; }

    public LocalPartitions Partitions { get; }

    public InboxChecks Checks { get; }

    public OpeningGate Openings { get; }

    /// <summary>Of the calls that this process gets.</summary>
    public DeclineLog Declines { get; }

    public EntityMemory Memory { get; }

    public StoreRoom Room { get; }

    /// <summary>For the commands that jobs and partitions commit.</summary>
    public IDestination DestinationOfSaves { get; }

    /// <summary>Stores a command without regard to the calls that are under way.</summary>
    public EnqueueClient Store { get; }

    public EntitySender Sender { get; }

    /// <summary>Null unless the application has turned on direct calls between processes.</summary>
    public RemoteCalls? Remote { get; set; }

    public StateWatchClient WatchOf(string kind) => _watches[kind];

    private void SendHere(CallGroup group)
    {
        group.Watch(_ownActivity);
        Checks.Receive(group);
    }

    private Action<CallGroup>? FindRoute(string kind, long hash) =>
        Partitions.Find(kind, hash) is null ? Remote?.Find(kind, hash) : _sendHere;
}
