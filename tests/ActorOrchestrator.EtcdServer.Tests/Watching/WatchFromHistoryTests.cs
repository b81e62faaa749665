using System.Globalization;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.EtcdServer.Tests.Watching;

/// <summary>
/// Goal: watches from every revision of a history across a compaction are served as etcd serves them: etcd.md S24.
/// Method: one history, and a transcript of every start revision with every filter, with and without previous values.
/// </summary>
public sealed class WatchFromHistoryTests
{
    private const long Compacted = 6;

    private static readonly ForeignWrite[][] Before =
    [
        [new("/a", "1")],
        [new("/b", "1"), new("other", "1"), new("/a", "2")],
        [new("/a")],
        [new("/c", "1")],
        [new("/b"), new("/c", "2")],
        [new("/a", "3")],
        [new("other")],
        [new("/a", "4"), new("/c")],
    ];

    private static readonly ForeignWrite[][] After = [[new("/a", "5"), new("/b", "2")], [new("/b")]];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Created_events_and_cancellation_are_those_of_etcd_S24(bool isStoreReal) => Transcript.Run(
        "watch-from-history.txt", words =>
        {
            WatchWorld world = isStoreReal ? new WatchWorld(store: new RealStore()) : new WatchWorld();
            Array.ForEach(Before, writes => world.Write(writes));
            world.Store.Compact(Compacted);

            WatchingClient client = world.Open(WatchOf(words));
            Array.ForEach(After, writes => world.Write(writes));

            return string.Join('\n', client.Told());
        });

    private static WatchRequest WatchOf(string[] words) => WatchingClient.Prefix(
        "/", long.Parse(words[1], CultureInfo.InvariantCulture), watch =>
        {
            watch.Filters.AddRange(words[2..].Where(word => word is not "prev")
                .Select(word => Enum.Parse<WatchCreateRequest.Types.FilterType>(word, ignoreCase: true)));
            watch.PrevKv = words.Contains("prev");
        });
}
