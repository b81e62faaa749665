using System.Globalization;

namespace ActorOrchestrator.MySql.Positions;

/// <summary>The last transaction of each domain.</summary>
internal sealed class MariaDbGtidSet(ImmutableSortedDictionary<uint, MariaDbGtid> domains) : GtidSet
{
    private readonly ImmutableSortedDictionary<uint, MariaDbGtid> _domains = domains;

    public override ServerFlavor Flavor => ServerFlavor.MariaDb;

    internal override int RangeCount => _domains.Count;

    internal override IEnumerable<uint> Origins => _domains.Keys;

    public IEnumerable<MariaDbGtid> Lasts => _domains.Values;

    public static MariaDbGtidSet? Of(string[] parts)
    {
        Dictionary<uint, MariaDbGtid> found = [];
        foreach (string part in parts)
        {
            if (part.Split('-') is not [string first, string second, string third]
                || !uint.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out uint domain)
                || !uint.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out uint server)
                || !ulong.TryParse(third, NumberStyles.None, CultureInfo.InvariantCulture, out ulong sequence)
                || !found.TryAdd(domain, new(domain, server, sequence)))
            {
                return null;
            }
        }

        return new(found.ToImmutableSortedDictionary());
    }

    public override GtidSet Add(Gtid gtid) => gtid is MariaDbGtid one
        ? new MariaDbGtidSet(_domains.SetItem(one.Domain, one))
        : throw new ArgumentException($"{gtid} is not a GTID of MariaDB.", nameof(gtid));

    public override bool Contains(Gtid gtid) => gtid is MariaDbGtid one
        && _domains.TryGetValue(one.Domain, out MariaDbGtid? last) && one.Sequence <= last.Sequence;

    public override bool Contains(GtidSet other) => other is MariaDbGtidSet set && set._domains.Values.All(Contains);

    public override string ToString() => string.Join(',', _domains.Values);

    public MariaDbGtid? LastOf(uint domain) => _domains.GetValueOrDefault(domain);

    internal override GtidSet Only(Func<uint, bool> keepsOrigin) =>
        new MariaDbGtidSet(_domains.RemoveRange(_domains.Keys.Where(domain => !keepsOrigin(domain))));

    internal override GtidSet Union(GtidSet other) =>
        new MariaDbGtidSet(_domains.SetItems(((MariaDbGtidSet)other)._domains));
}
