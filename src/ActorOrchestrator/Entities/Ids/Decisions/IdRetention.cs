using System.Numerics;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Decides how long an id and its reply last. Pure.</summary>
/// <remarks>
/// <para>A partition remembers an applied command by its id: for a day, and its reply for ten minutes. If the sender
/// has a window, both last that long. A call that has failed or has no id is remembered by its stamp, so that only a
/// copy of that very attempt is recognized.</para>
/// <para>A stored command also has a key for its id. Retried work extends that with an <c>IdHold</c>.</para>
/// </remarks>
/// <param name="ReplyWindow">For how long it is in a page.</param>
/// <param name="OutlastsReply">Whether it then moves into a chunk.</param>
internal readonly record struct IdRetention(TimeSpan ReplyWindow, bool OutlastsReply)
{
    public static readonly TimeSpan DefaultWindow = TimeSpan.FromDays(1);
    public static readonly TimeSpan DefaultReplyWindow = TimeSpan.FromMinutes(10);

    /// <summary>By the owner's clock: what two clocks may differ, and ten seconds for the way. An older direct call may
    /// be a late copy of one that was applied and forgotten.</summary>
    public static readonly TimeSpan MaxDirectAge = TimeSpan.FromSeconds(RememberedId.SlackSeconds + 10);

    private const long ChunkSeconds = 30 * 60;
    private const long MinGenerationSeconds = 16;
    private const long GenerationsPerWindow = 8;

    /// <summary>Of a stamp. It must be known when a caller stores its call after a direct attempt.</summary>
    public static IdRetention OfAttempt { get; } = new(TimeSpan.FromMinutes(2), OutlastsReply: false);

    /// <param name="window">The sender's; null for the default.</param>
    public static IdRetention OfId(TimeSpan? window) => new(window ?? DefaultReplyWindow, OutlastsReply: window is null);

    /// <summary>The sender's window, as a command has it.</summary>
    public static TimeSpan? WindowOf(MessageHeader command) =>
        command.WindowSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null;

    /// <summary>For how long its caller may make the handler of a command run again; null if nobody may.</summary>
    /// <remarks>That handler then needs the replies to its own calls, or it could never succeed. So this is their
    /// window, unless their kind has one.</remarks>
    public static TimeSpan? RepeatWindowOf(MessageHeader command)
    {
        if (command is not { Callers: not null, Id: not null })
        {
            return null;
        }

        TimeSpan? window = WindowOf(command);
        return window > DefaultWindow ? window : DefaultWindow;
    }

    /// <summary>For how long the key of a stored command stays. That of a call must only outlast the repetitions of its
    /// request. The sender of an enqueued command gets no reply, so it learns of a repetition only from the key.
    /// </summary>
    public static TimeSpan KeyWindowOf(bool isCall, TimeSpan? window) =>
        isCall ? TimeSpan.Zero : OfId(window).ReplyWindow;

    /// <summary>Whether the partition certainly knows an id that was applied this long ago.</summary>
    public static bool IsRemembered(TimeSpan age, TimeSpan? window) => age < (window ?? DefaultWindow);

    /// <summary>Whether a caller may still store a call that it has sent directly this long ago. A process that was
    /// frozen must not, because the owner may have forgotten the direct attempt.</summary>
    public static bool MayStoreCopy(TimeSpan age, TimeSpan? window)
    {
        TimeSpan shortest = window < OfAttempt.ReplyWindow ? window.Value : OfAttempt.ReplyWindow;
        return 2 * age <= shortest + TimeSpan.FromSeconds(RememberedId.SlackSeconds);
    }

    /// <summary>Until when the ids of a generation stay in a chunk, in Unix seconds.</summary>
    public static long ChunkEndOf(long generation) =>
        RoundUp(generation + (long)(DefaultWindow - DefaultReplyWindow).TotalSeconds, ChunkSeconds);

    /// <summary>The generation of a command that is committed now: until when it is in a page, in Unix seconds.
    /// </summary>
    /// <param name="sentAt">By its sender's clock.</param>
    public long GenerationAt(DateTimeOffset now, DateTimeOffset sentAt)
    {
        long seconds = (long)ReplyWindow.TotalSeconds + RememberedId.SlackSeconds;
        long step = Math.Max(MinGenerationSeconds, 1L << BitOperations.Log2((ulong)(seconds / GenerationsPerWindow)));

        // However short the window is, no owner may admit a copy of a direct call after another has forgotten it.
        DateTimeOffset lastCopy = (sentAt < now + MaxDirectAge ? sentAt : now + MaxDirectAge) + MaxDirectAge;
        long end = Math.Max(now.ToUnixTimeSeconds() + seconds, lastCopy.ToUnixTimeSeconds() + RememberedId.SlackSeconds);
        return RoundUp(end, step);
    }

    private static long RoundUp(long value, long step) => (value + step - 1) / step * step;
}
