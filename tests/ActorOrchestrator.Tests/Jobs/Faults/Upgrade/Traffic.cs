namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>The ways in which an item reaches a job.</summary>
internal enum Traffic
{
    Message,

    /// <summary>Stays in the job's stash until the test ends, so that every handover has a backlog.</summary>
    StashedMessage,
    Command,
    CommandOfSave,
    CommandOfSchedule,
    Reminder,
    ReminderOfSave,

    /// <summary>A call to an entity, which forwards the item.</summary>
    EntityCall,

    /// <summary>An enqueued command to an entity, which forwards the item.</summary>
    EntityCommand,
}

/// <summary>The payload of all traffic. The numbers of one stream to one job increase.</summary>
/// <param name="Stream">The kind of traffic, and the process, job or schedule that sends it.</param>
internal sealed record Item(string Stream, long Number)
{
    public static Item Of(Traffic traffic, string source, long number) => new($"{traffic}/{source}", number);

    public static Traffic TrafficOf(string stream) => Enum.Parse<Traffic>(stream.Split('/')[0]);
}

/// <summary>A message that the job answers with its item.</summary>
internal sealed record Request(Item Item);
