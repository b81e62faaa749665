using System.Numerics;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Decides how long an id and its reply last. Pure.</summary>
/// <remarks>
/// <para>A partition remembers an applied command by its id: for a day, and its reply for ten minutes. If the sender
/// has a window, both last that long. A failure, and a call without an id, is remembered by its stamp, so that only a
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

    /// <summary>Of the id of a command that was applied.</summary>
    public static IdRetention OfId(MessageHeader command)
    {
        if (WindowOf(command) is not { } window)
        {
            return new IdRetention(DefaultReplyWindow, OutlastsReply: true);
        }

        // The key of an enqueued command lasts for its whole window. The partition must only recognize a direct call
        // that had looked for that key just before it was stored.
        bool hasKey = command.Callers is null;
        return hasKey && window > OfAttempt.ReplyWindow ? OfAttempt : new IdRetention(window, OutlastsReply: false);
    }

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
        isCall ? TimeSpan.Zero : window ?? DefaultReplyWindow;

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
        long earliest = lastCopy.ToUnixTimeSeconds() + RememberedId.SlackSeconds;
        return RoundUp(Math.Max(now.ToUnixTimeSeconds() + seconds, earliest), step);
    }

    private static TimeSpan? WindowOf(MessageHeader command) =>
        command.WindowSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null;

    private static long RoundUp(long value, long step) => (value + step - 1) / step * step;
}
