namespace ActorOrchestrator.Cli;

/// <summary>Everything of the tool that can grow, repeat or wait has its bound here.</summary>
internal static class Limits
{
    /// <summary>History that the etcd of <c>ao feed run</c> keeps: a day of one feed's statuses.</summary>
    public const int FeedRevisions = 100_000;

    /// <summary>Leases, and keys of each, that <c>ao lease list</c> looks at for locks unless it is asked for them.
    /// </summary>
    public const int LeasesGlanced = 100;

    /// <summary>Columns of a screen whose width is not known.</summary>
    public const int Columns = 80;

    /// <summary>Lines of one value in a table on a terminal. A value may have a megabyte.</summary>
    public const int CellLines = 8;

    /// <summary>Lines of a screen whose height is not known.</summary>
    public const int Lines = 24;

    /// <summary>Keys that a preview lists by name: a screen full. The others are counted.</summary>
    public const int PreviewedKeys = 20;

    /// <summary>Lines of details below an error; the last ones say most. JSON has all.</summary>
    public const int DetailLines = 20;

    /// <summary>Levels of JSON that are written. A transaction may be nested 48 levels deep, and takes five for each.
    /// </summary>
    public const int JsonDepth = 1_000;

    /// <summary>Members of the etcd of <c>ao dev</c>: the largest cluster that etcd recommends.</summary>
    public const int DevEtcdMembers = 7;

    /// <summary>How often etcd is started anew because somebody else took its port in the meantime.</summary>
    public const int PortClashes = 5;

    /// <summary>Lines of etcd's log that are kept to explain its end.</summary>
    public const int LogLines = 200;

    /// <summary>How long a call may take, as etcdctl's.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>How long a verb that waits for news goes on without asking whether etcd is still there.</summary>
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(2);

    /// <summary>How long etcd may take to serve: recovering a large data folder takes seconds.</summary>
    public static readonly TimeSpan EtcdStart = TimeSpan.FromSeconds(60);

    /// <summary>How long etcd may take to end by itself; then it is killed.</summary>
    public static readonly TimeSpan EtcdStop = TimeSpan.FromSeconds(10);

    /// <summary>Where the web page is served, unless the port is taken.</summary>
    public const int DashboardPort = 7070;

    /// <summary>Members of <c>ao dev</c>: each is a process on this machine.</summary>
    public const int DevMembers = 16;

    /// <summary>Events on the screen of <c>ao dev</c>.</summary>
    public const int EventsShown = 8;

    /// <summary>Events of a source of <c>ao dev</c> between two changes of a schema.</summary>
    public const int DevRows = 400;

    /// <summary>For rows to reach the target of <c>ao dev --once</c>; the largest run needs a part of it.</summary>
    public static readonly TimeSpan DevMerge = TimeSpan.FromMinutes(10);

    /// <summary>For the jobs of <c>ao dev --once</c> to start, and again for them to resume after the kill.</summary>
    public static readonly TimeSpan DevFailover = TimeSpan.FromMinutes(5);

    /// <summary>For a call of <c>ao dev</c> to its own etcd, which competes with all members for the CPU.</summary>
    public static readonly TimeSpan DevTimeout = TimeSpan.FromSeconds(30);

    /// <summary>How often a member tries to put the counter jobs while etcd is unavailable or answers late.</summary>
    public const int CounterPuts = 6;

    /// <summary>How long the sources of <c>ao dev</c> rest between two parts of their events.</summary>
    public static readonly TimeSpan FeedPace = TimeSpan.FromMilliseconds(100);

    /// <summary>The same where people look on: they want to see something, and to have time to kill one.</summary>
    public static readonly TimeSpan LiveFeedPace = TimeSpan.FromSeconds(2);

    /// <summary>How long the first leader of a new cluster may take to answer. That includes the start of its
    /// process, which can take a minute on a busy machine.</summary>
    public static readonly TimeSpan FirstLeader = TimeSpan.FromMinutes(3);

    /// <summary>Differences that are shown: who has the first ones knows enough.</summary>
    public const int FaultsShown = 10;

    /// <summary>How long a member may take for a command. Draining takes longest: 30 seconds, and its ends.</summary>
    public static readonly TimeSpan NodeAnswer = TimeSpan.FromSeconds(60);

    /// <summary>How long a member that was asked to end may take, then it is killed: draining is bounded by 30
    /// seconds.</summary>
    public static readonly TimeSpan NodeStop = TimeSpan.FromSeconds(60);

    /// <summary>How long a look at one member may take; a member that was stopped does not hold up the
    /// others.</summary>
    public static readonly TimeSpan Look = TimeSpan.FromSeconds(1);

    /// <summary>The same for the last look, which the summary is made of.</summary>
    public static readonly TimeSpan LastLook = TimeSpan.FromSeconds(10);

    /// <summary>How often <c>ao dev</c> looks: more than four pictures a second nobody can read.</summary>
    public static readonly TimeSpan LookPause = TimeSpan.FromMilliseconds(250);

    /// <summary>How often it is looked whether an effect is there.</summary>
    public static readonly TimeSpan EffectPause = TimeSpan.FromMilliseconds(200);

    /// <summary>Rows of a merged table that are shown at once.</summary>
    public const int RowsShown = 100;

    /// <summary>Rows of a merged table that are held before they are printed.</summary>
    public const int PageRows = 1000;

    /// <summary>Characters of their values that end a page earlier.</summary>
    public const int PageCharacters = 4 << 20;

    /// <summary>How often <c>--watch</c> looks at a migration: workers report once a second.</summary>
    public static readonly TimeSpan MigrationPause = TimeSpan.FromSeconds(1);
}
