using System.Globalization;

namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>What a line of the witness says, and what its number is.</summary>
internal enum Act
{
    /// <summary>The process gets processor time.</summary>
    Heartbeat,

    /// <summary>An instance has started from this step.</summary>
    Started,

    /// <summary>It has done this step: the write that a token fences.</summary>
    Wrote,

    /// <summary>Its save of this step was acknowledged.</summary>
    Saved,

    /// <summary>It was asked to stop, and has saved this step, its last.</summary>
    StoppedInOrder,

    /// <summary>Its actor has stopped.</summary>
    Ended,

    /// <summary>It has got this message.</summary>
    Received,

    /// <summary>The sender was told that the job's process has taken this message.</summary>
    Taken,

    /// <summary>The sender has got the reply to it.</summary>
    Answered,

    /// <summary>The sender was told that it was not delivered, and never will be.</summary>
    NotDelivered,

    /// <summary>The sender was told that it may have been delivered.</summary>
    Unknown,

    /// <summary>A caller is about to send this transfer for the first time.</summary>
    Submitted,

    /// <summary>A caller was told that this transfer is now stored.</summary>
    Stored,

    /// <summary>A caller was told that this transfer had been stored before.</summary>
    Repeated,

    /// <summary>The process submits no further transfers.</summary>
    Closed,

    /// <summary>The process is the leader.</summary>
    Led,

    /// <summary>The library has accepted this message, command or reminder, so it must arrive.</summary>
    Confirmed,
}

/// <summary>One line of the witness.</summary>
/// <param name="At">By the monotonic clock, which all processes of a machine share.</param>
/// <param name="Process">Who wrote it. A process that is started again has another name.</param>
/// <param name="Act">What happened.</param>
/// <param name="Job">The id of a job, or the name of the singleton.</param>
/// <param name="Number">A step or a message.</param>
internal sealed record Entry(TimeSpan At, string Process, Act Act, string Job = "", long Number = 0)
{
    /// <summary>Counts the instances of the process from 1; 0 if no instance wrote the line.</summary>
    public long Instance { get; init; }

    public long Token { get; init; }

    /// <summary>Read after the clock: if it is true, the job was held at that time, whatever paused the process.
    /// </summary>
    public bool IsHeld { get; init; }

    /// <summary>The process that a message is from, or the stream that it belongs to.</summary>
    public string Sender { get; init; } = "";

    public static Entry Parse(string line)
    {
        string[] fields = line.Split('\t');
        return new Entry(TimeSpan.FromTicks(Long(0)), fields[1], Enum.Parse<Act>(fields[2]), fields[3], Long(4))
        {
            Instance = Long(5),
            Token = Long(6),
            IsHeld = bool.Parse(fields[7]),
            Sender = fields[8],
        };

        long Long(int field) => long.Parse(fields[field], CultureInfo.InvariantCulture);
    }

    public override string ToString() =>
        $"{At.Ticks}\t{Process}\t{Act}\t{Job}\t{Number}\t{Instance}\t{Token}\t{IsHeld}\t{Sender}";
}
