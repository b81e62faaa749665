namespace ActorOrchestrator.Etcd.Tests.Leasing;

/// <summary>Serves keep-alives as a follower of etcd does: those of one stream in turn, each after a delay.</summary>
internal sealed class SlowFollower
{
    public const int Ttl = 10;

    private readonly HandCalls _calls;

    public SlowFollower(HandCalls calls)
    {
        _calls = calls;
        calls.Opened = Serve;
    }

    public TimeSpan Delay { get; set; }

    /// <summary>Streams beyond this number are never served, as if HTTP/2 held them back.</summary>
    public int MaxStreams { get; set; } = int.MaxValue;

    /// <summary>The next request for this lease hangs, and its stream with it; 0 for none.</summary>
    public long HangsAt { get; set; }

    public HandStream[] Live => [.. _calls.Streams.Where(stream => !stream.IsAborted)];

    private void Serve(HandStream stream)
    {
        bool hangs = Live.Length > MaxStreams;
        TimeSpan freeAt = TimeSpan.Zero;
        stream.OnSent = lease =>
        {
            if (lease == HangsAt)
            {
                HangsAt = 0;
                hangs = true;
            }

            if (!hangs)
            {
                TimeSpan now = _calls.Clock.Elapsed;
                freeAt = (freeAt > now ? freeAt : now) + Delay;
                _calls.Clock.CreateTimer(_ => stream.Reply(lease, Ttl), null, freeAt - now, Timeout.InfiniteTimeSpan);
            }
        };
    }
}
