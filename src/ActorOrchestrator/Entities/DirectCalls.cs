using System.Collections.Concurrent;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Admits the calls that come to a partition without being stored. Whenever anything is unusual it declines
/// them, and their caller stores them.</summary>
/// <remarks>A caller waits for a busy owner for many seconds, so every call must get a reply or be declined.</remarks>
internal sealed class DirectCalls(
    PartitionContext context, EntityTable table, RepeatedCommands repetitions, CrashSearch crashes) : ICallReceiver
{
    // The loop drops the messages that it gets after its end.
    private readonly ConcurrentQueue<CheckedCalls> _arrived = new();
    private volatile bool _hasEnded;
    private long _readRevision;
    private bool _isClosed;

    public EntityKeys Keys { get; } = context.Keys;

    private LocalPartitions Partitions => context.Setting.Entities.Partitions;

    private DeclineLog Declines => context.Setting.Entities.Declines;

    public bool IsCrowded(string entity) => table.Weights.IsCrowded(entity);

    public void Receive(CheckedCalls calls)
    {
        _arrived.Enqueue(calls);
        if (_hasEnded)
        {
            DeclineArrived();
        }
        else
        {
            context.Later(AdmitArrived);
        }
    }

    /// <summary>The table has got all commands that were stored up to this revision.</summary>
    public void OnRead(long revision)
    {
        if (_readRevision == 0)
        {
            Partitions.Set(context.Kind, context.Number, this);
        }

        _readRevision = revision;
    }

    /// <summary>Sends callers to the inbox, where the next owner finds their calls.</summary>
    /// <param name="hasEnded">If not, the turns that have begun may still be committed and answered.</param>
    public void Close(bool hasEnded)
    {
        if (!_isClosed)
        {
            Partitions.Set(context.Kind, context.Number, receiver: null);
        }

        _isClosed = true;
        _hasEnded = hasEnded;
        Interlocked.MemoryBarrier(); // Either Receive sees the end, or this sees its calls.
        DeclineArrived();
        IEnumerable<EntityCommand> waiting = table.All.SelectMany(entity => hasEnded
            ? entity.Uncommitted.Concat(entity.Commands)
            : entity.Commands.Where(command => command != entity.Turn?.Command));
        foreach (EntityCommand command in waiting.Concat(repetitions.Unanswered))
        {
            command.Caller?.Group.OnDeclined(Decline.Interrupted);
        }
    }

    private void DeclineArrived()
    {
        while (_arrived.TryDequeue(out CheckedCalls calls))
        {
            Declines.OnDeclined(context.Kind, calls.Group.Calls.Count, Obstacle.Moved);
            calls.Group.OnDeclined(Decline.NotOwner);
        }
    }

    private void AdmitArrived()
    {
        if (_isClosed || context.Job.WasAskedToStop || !context.Job.IsHeld)
        {
            DeclineArrived();
        }
        else if (_arrived.TryDequeue(out CheckedCalls calls))
        {
            Admit(calls);
        }
    }

    private void Admit(CheckedCalls calls)
    {
        ICallGroup group = calls.Group;
        if (FindObstacle(calls) is not { } obstacle)
        {
            Declines.OnTaken(context.Kind, group.Calls.Count);
            foreach ((int index, StoredMessage call) in group.Calls.Index())
            {
                table.Add(new EntityCommand(call) { Caller = new DirectCaller(group, index) });
            }

            return;
        }

        if (obstacle is Obstacle.Clock)
        {
            Declines.OnDeclined(context.Kind, group.Calls.Count, obstacle);
            group.OnDeclined(Decline.Interrupted); // An old call may be a copy of one that was applied.
            return;
        }

        // A repetition needs no room. If the inbox or the store is full, its caller could not store it to learn that.
        var rest = new DeclinedGroup(group);
        foreach ((int index, StoredMessage call) in group.Calls.Index())
        {
            var command = new EntityCommand(call) { Caller = new DirectCaller(rest, index) };

            // The key of an id can lead to a reply that has expired here.
            bool needsKey = obstacle is Obstacle.Id && !repetitions.HasReplyFor(command);
            if (needsKey || !repetitions.TryAnswer(command, isNew: true))
            {
                Declines.OnDeclined(context.Kind, calls: 1, obstacle);
                rest.OnNewCall();
            }
        }
    }

    private Obstacle? FindObstacle(CheckedCalls calls)
    {
        ICallGroup group = calls.Group;
        if ((context.Now - group.Calls[0].Header!.StoredAt).Duration() > IdRetention.MaxDirectAge)
        {
            return Obstacle.Clock;
        }

        if (calls.Obstacle is not null)
        {
            return calls.Obstacle;
        }

        int weight = group.Calls.Sum(call => InboxKeys.WeightOf(call.Name));
        if (!table.Weights.HasRoomForDirectCalls(table.Find(group.Entity), weight))
        {
            return Obstacle.Backlog;
        }

        if (calls.NewestCommand > _readRevision)
        {
            return Obstacle.Watch; // They would overtake that command.
        }

        // A command that crashes its process can only be found and quarantined in the inbox.
        return crashes.IsSearching ? Obstacle.Crashes : null;
    }

    /// <summary>Declines the new calls of a group when its repetitions have their replies. The caller would ignore a
    /// reply that came later.</summary>
    private sealed class DeclinedGroup(ICallGroup group) : ICallGroup
    {
        private int _undecided = group.Calls.Count;
        private bool _hasNewCalls;

        public string Kind => group.Kind;

        public string Entity => group.Entity;

        public long Hash => group.Hash;

        public IReadOnlyList<StoredMessage> Calls => group.Calls;

        public void OnReply(int index, ByteString reply)
        {
            group.OnReply(index, reply);
            OnDecided();
        }

        public void OnNewCall()
        {
            _hasNewCalls = true;
            OnDecided();
        }

        public void OnDeclined(Decline reason) => group.OnDeclined(reason);

        private void OnDecided()
        {
            if (--_undecided == 0 && _hasNewCalls)
            {
                group.OnDeclined(Decline.Busy);
            }
        }
    }
}
