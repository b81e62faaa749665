namespace ActorOrchestrator.Dashboard;

/// <summary>Every limit of this package.</summary>
internal static class Limits
{
    /// <summary>Events kept for readers who come later. More push the oldest out.</summary>
    public const int EventsKept = 1_024;

    /// <summary>Events made of the difference between two looks; the rest is counted.</summary>
    public const int EventsPerLook = 100;

    /// <summary>Open event streams of one log. More are refused.</summary>
    public const int Streams = 256;

    /// <summary>Tenures in the timeline.</summary>
    public const int TenuresKept = 200;

    /// <summary>Points of a chart: 15 minutes at one look a second.</summary>
    public const int SamplesKept = 900;

    /// <summary>Members that are shown, and asked.</summary>
    public const int Members = 1_000;

    /// <summary>The size of a member's answer.</summary>
    public const int AnswerBytes = 8 << 20;

    /// <summary>Keys and folders in one answer.</summary>
    public const int KeysListed = 200;

    /// <summary>Keys read from etcd at once, without values.</summary>
    public const int KeysRead = 500;

    /// <summary>A count of keys above this is kept for <see cref="CountAge"/>. The page's format.ts has it too.
    /// </summary>
    public const int ExactCount = 1_000;

    /// <summary>Ranges whose counts are kept.</summary>
    public const int CountsKept = 1_000;

    /// <summary>Revisions of a key in one answer.</summary>
    public const int RevisionsListed = 20;

    /// <summary>How much of a value is shown.</summary>
    public const int ValueShownBytes = 64 << 10;

    /// <summary>The largest value that can be put; etcd's default limit of a request is 1.5 MiB.</summary>
    public const int ValuePutBytes = 1 << 20;

    /// <summary>The pause between looks is at least so many times as long as reading the keys took.</summary>
    public const int RestPerRead = 3;

    /// <summary>How long the count of a large range is used before etcd walks the range again.</summary>
    public static readonly TimeSpan CountAge = TimeSpan.FromSeconds(30);

    /// <summary>A stream gets a comment after so long, so that proxies keep it open.</summary>
    public static readonly TimeSpan StreamSilence = TimeSpan.FromSeconds(15);

    /// <summary>How long a member or an endpoint of etcd may take to tell its status.</summary>
    public static readonly TimeSpan StatusWait = TimeSpan.FromSeconds(2);

    /// <summary>How long one read of etcd may take.</summary>
    public static readonly TimeSpan ReadWait = TimeSpan.FromSeconds(5);

    /// <summary>How long all keys of one part of a poll may take to be read.</summary>
    public static readonly TimeSpan PartWait = TimeSpan.FromSeconds(30);

    /// <summary>The bounds of <see cref="WebOptions.Interval"/>.</summary>
    public static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(10), IntervalMax = TimeSpan.FromMinutes(1);

    /// <summary>How long a command may take: a drain takes up to 30 s by default.</summary>
    public static readonly TimeSpan CommandWait = TimeSpan.FromSeconds(90);

    /// <summary>How long the cluster is polled after the last request.</summary>
    public static readonly TimeSpan Linger = TimeSpan.FromMinutes(15);

    /// <summary>The pause before a broken watch of the election is opened again.</summary>
    public static readonly TimeSpan WatchPause = TimeSpan.FromSeconds(1);
}
