using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Admits the calls that come to a partition without being stored. Whenever anything is unusual it declines
/// them, and their caller stores them.</summary>
internal sealed class DirectCalls(PartitionContext context, EntityTable table, CrashSearch crashes) : ICallReceiver
{
    // An older call could arrive after its stored copy was handled and forgotten. This is less than the slack of every
    // window.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(15);

    private long _readRevision;
    private bool _isClosed;

    public EntityKeys Keys { get; } = context.Keys;

    private LocalPartitions Partitions => context.Setting.Entities.Partitions;

    public bool IsCrowded(string entity) => table.Weights.IsCrowded(entity);

    public void Receive(ICallGroup group, long newestCommand) => context.Later(() => Admit(group, newestCommand));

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
        IEnumerable<EntityCommand> waiting = table.All.SelectMany(entity => hasEnded
            ? entity.Uncommitted.Concat(entity.Commands)
            : entity.Commands.Where(command => command != entity.Turn?.Command));
        foreach (EntityCommand command in waiting)
        {
            command.Caller?.Group.OnDeclined(Decline.Interrupted);
        }
    }

    private void Admit(ICallGroup group, long newestCommand)
    {
        if (FindObstacle(group, newestCommand) is { } reason)
        {
            group.OnDeclined(reason);
            return;
        }

        foreach ((int index, StoredMessage call) in group.Calls.Index())
        {
            table.Add(new EntityCommand(call) { Caller = new DirectCaller(group, index) });
        }
    }

    private Decline? FindObstacle(ICallGroup group, long newestCommand)
    {
        if (_isClosed || context.Job.WasAskedToStop || !context.Job.IsHeld)
        {
            return Decline.NotOwner;
        }

        // An old call may be a delayed copy of one that was applied.
        if ((context.Now - group.Calls[0].Header!.StoredAt).Duration() > MaxAge)
        {
            return Decline.Interrupted;
        }

        int weight = group.Calls.Sum(call => InboxKeys.WeightOf(call.Name));
        bool hasRoom = table.Weights.HasRoomForDirectCalls(table.Find(group.Entity), weight);
        bool wouldOvertake = newestCommand > _readRevision;

        // A command that crashes its process can only be found and quarantined in the inbox.
        return hasRoom && !wouldOvertake && !crashes.IsSearching ? null : Decline.Busy;
    }
}
