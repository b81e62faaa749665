using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Entities.Bounds;

/// <summary>Drops the bodies of waiting commands from memory when they do not fit, and reads them again for their
/// turns.</summary>
internal sealed class CommandBodies(PartitionContext context, PartitionMemory memory)
{
    private const int MaxReadAtOnce = 32;

    /// <summary>The command begins to wait.</summary>
    public void Keep(EntityCommand command)
    {
        if (command.CanDropBody && !memory.TryKeep(command))
        {
            command.DropBody();
        }
    }

    /// <summary>Reads the body of the entity's first command, and of those behind it that fit.</summary>
    public void Read(Entity entity, Action<Entity> then)
    {
        if (entity.IsReadingBodies)
        {
            return;
        }

        entity.IsReadingBodies = true;
        EntityCommand[] commands =
        [
            .. entity.Commands.Take(MaxReadAtOnce).Where(command => command.LacksBody)
                .TakeWhile((command, index) => memory.TryKeep(command) || index == 0),
        ];
        context.Then(context.RetryAsync(() => Task.WhenAll(commands.Select(ReadAsync))), entries =>
        {
            entity.IsReadingBodies = false;
            foreach ((EntityCommand command, KeyValue? entry) in commands.Zip(entries))
            {
                Restore(entity, command, entry);
            }

            then(entity);
        });
    }

    private Task<KeyValue?> ReadAsync(EntityCommand command) =>
        context.Setting.Reads.GetAsync(context.Keys.Entry(command.Entry.Name));

    private void Restore(Entity entity, EntityCommand command, KeyValue? entry)
    {
        if (entry is not null)
        {
            command.RestoreBody(entry.Value);
        }
        else if (entity.Commands.Contains(command))
        {
            // The partition starts again with what is stored.
            context.Fail(new JobException(
                "AO-JOB-0303", $"The command {context.Keys.Entry(command.Entry.Name)} is no longer stored."));
        }
    }
}
