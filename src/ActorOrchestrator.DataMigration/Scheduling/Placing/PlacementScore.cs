namespace ActorOrchestrator.DataMigration.Scheduling.Placing;

/// <summary>How well a worker suits a source: the first difference decides, and the greater score wins.</summary>
/// <param name="Load">The worker has dump files of the source that are not loaded yet.</param>
/// <param name="Relay">The worker has the source's log, by explicit order.</param>
/// <param name="Last">The worker has served the source before.</param>
/// <param name="Calm">The worker was not lost too often.</param>
/// <param name="Headroom">How little of its capacity is in use with the source: 0 is best, -1 is full.</param>
internal readonly record struct PlacementScore(bool Load, bool Relay, bool Last, bool Calm, double Headroom)
    : IComparable<PlacementScore>
{
    // Kept, since a plan compares scores far more often than it makes them.
    private readonly int _rank = (Load ? 8 : 0) + (Relay ? 4 : 0) + (Last ? 2 : 0) + (Calm ? 1 : 0);

    public static bool operator <(PlacementScore left, PlacementScore right) => left.CompareTo(right) < 0;

    public static bool operator >(PlacementScore left, PlacementScore right) => left.CompareTo(right) > 0;

    public static bool operator <=(PlacementScore left, PlacementScore right) => left.CompareTo(right) <= 0;

    public static bool operator >=(PlacementScore left, PlacementScore right) => left.CompareTo(right) >= 0;

    public int CompareTo(PlacementScore other) =>
        _rank != other._rank ? _rank.CompareTo(other._rank) : Headroom.CompareTo(other.Headroom);

    public override string ToString()
    {
        string[] reasons =
        [
            .. Load ? ["it has the source's dump files"] : Array.Empty<string>(),
            .. Relay ? ["it relays the source"] : Array.Empty<string>(),
            .. Last ? ["it has served the source before"] : Array.Empty<string>(),
            .. Calm ? [] : new[] { "it went offline repeatedly" },
            string.Create(
                System.Globalization.CultureInfo.InvariantCulture, $"{-Headroom:P0} of its capacity would be used"),
        ];
        return string.Join(", ", reasons);
    }
}
