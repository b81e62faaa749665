namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>The watches of a member at a moment.</summary>
/// <param name="Streams">Calls that watch; the server's own watches are among them.</param>
/// <param name="Watchers">Watches of clients.</param>
/// <param name="SlowWatchers">Those of them that read the history, to catch up.</param>
/// <param name="PendingEvents">Events that wait to be sent; what several watches of a stream want counts once.</param>
/// <param name="EventsSent">Since the start.</param>
internal readonly record struct WatchStats(
    int Streams, int Watchers, int SlowWatchers, long PendingEvents, long EventsSent);
