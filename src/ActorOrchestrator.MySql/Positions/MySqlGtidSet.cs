using System.Globalization;
using System.IO.Hashing;
using System.Text;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Positions;

/// <summary>Sorted intervals of transaction numbers that neither overlap nor touch.</summary>
internal sealed class MySqlGtidSet : GtidSet
{
    private const ulong TaggedFormat = (1UL << 56) | 1;

    private readonly List<Interval> _intervals;

    private MySqlGtidSet(List<Interval> intervals)
    {
        intervals.Sort(static (left, right) =>
            (left.Source, string.CompareOrdinal(left.Tag, right.Tag), left.First)
                .CompareTo((right.Source, 0, right.First)));
        _intervals = new(intervals.Count);
        foreach (Interval next in intervals)
        {
            if (_intervals is [.., Interval last] && last.HasOriginOf(next) && next.First <= last.Last + 1)
            {
                _intervals[^1] = last with { Last = Math.Max(last.Last, next.Last) };
            }
            else
            {
                _intervals.Add(next);
            }
        }
    }

    public override ServerFlavor Flavor => ServerFlavor.MySql;

    internal override int RangeCount => _intervals.Count;

    internal override IEnumerable<uint> Origins => _intervals.Select(one => one.Origin).Distinct();

    public static uint OriginOf(Guid source, string tag)
    {
        Span<byte> bytes = stackalloc byte[64];
        source.TryWriteBytes(bytes);
        return XxHash32.HashToUInt32(bytes[..(16 + Encoding.ASCII.GetBytes(tag, bytes[16..]))]);
    }

    public static MySqlGtidSet? Of(string[] parts)
    {
        List<Interval> intervals = [];
        foreach (string[] words in parts.Select(part => part.Split(':', StringSplitOptions.TrimEntries)))
        {
            if (words.Length < 2 || IsTag(words[^1]) || !Guid.TryParseExact(words[0], "D", out Guid source))
            {
                return null;
            }

            string tag = "";
            foreach (string word in words.Skip(1))
            {
                if (IsTag(word))
                {
                    tag = word.ToLowerInvariant();
                }
                else if (word.Split('-') is { Length: <= 2 } ends
                    && IsNumber(ends[0], out long first) && IsNumber(ends[^1], out long last) && first <= last)
                {
                    intervals.Add(new(source, tag, first, last));
                }
                else
                {
                    return null;
                }
            }
        }

        return new(intervals);
    }

    public static bool IsValid(MySqlGtid gtid) =>
        gtid.Number is > 0 and < long.MaxValue && (gtid.Tag.Length == 0 || IsTag(gtid.Tag));

    public override GtidSet Add(Gtid gtid) => gtid is MySqlGtid one && IsValid(one)
        ? new MySqlGtidSet([.. _intervals, IntervalOf(one)])
        : throw new ArgumentException($"{gtid} is not a GTID of MySQL.", nameof(gtid));

    public override bool Contains(Gtid gtid) => gtid is MySqlGtid one && Covers(IntervalOf(one));

    public override bool Contains(GtidSet other) => other is MySqlGtidSet set && set._intervals.TrueForAll(Covers);

    public override string ToString()
    {
        var text = new StringBuilder();
        Interval? previous = null;
        foreach (Interval one in _intervals)
        {
            text.Append(previous?.Source == one.Source ? "" : $"{(previous is null ? "" : ",")}{one.Source}")
                .Append(one.Tag.Length == 0 || previous?.HasOriginOf(one) == true ? "" : ":" + one.Tag)
                .Append(one.First == one.Last ? $":{one.First}" : $":{one.First}-{one.Last}");
            previous = one;
        }

        return text.ToString();
    }

    /// <summary>The set for COM_BINLOG_DUMP_GTID. Without tags it has the form that older servers read.</summary>
    public byte[] Encode()
    {
        bool hasTags = _intervals.Exists(one => one.Tag.Length > 0);
        var origins = _intervals.GroupBy(one => (one.Source, one.Tag)).ToList();
        ulong count = (ulong)origins.Count;
        List<byte> bytes = [.. Little.Bytes(hasTags ? TaggedFormat | (count << 8) : count, 8)];
        foreach (IGrouping<(Guid Source, string Tag), Interval> origin in origins)
        {
            bytes.AddRange(origin.Key.Source.ToByteArray(bigEndian: true));
            if (hasTags)
            {
                bytes.AddRange([(byte)(origin.Key.Tag.Length << 1), .. Encoding.ASCII.GetBytes(origin.Key.Tag)]);
            }

            bytes.AddRange(Little.Bytes((ulong)origin.Count(), 8));
            foreach (Interval one in origin)
            {
                bytes.AddRange([.. Little.Bytes((ulong)one.First, 8), .. Little.Bytes((ulong)one.Last + 1, 8)]);
            }
        }

        return [.. bytes];
    }

    /// <summary>The set without one transaction.</summary>
    public MySqlGtidSet Without(uint origin, long number) => new(
    [
        .. _intervals.SelectMany(one => one.Origin == origin && one.First <= number && number <= one.Last
            ? [one with { Last = number - 1 }, one with { First = number + 1 }]
            : new[] { one }).Where(one => one.First <= one.Last),
    ]);

    internal override GtidSet Only(Func<uint, bool> keepsOrigin) =>
        new MySqlGtidSet(_intervals.FindAll(one => keepsOrigin(one.Origin)));

    internal override GtidSet Union(GtidSet other) =>
        new MySqlGtidSet([.. _intervals, .. ((MySqlGtidSet)other)._intervals]);

    private bool Covers(Interval other) =>
        _intervals.Exists(one => one.HasOriginOf(other) && one.First <= other.First && other.Last <= one.Last);

    private static Interval IntervalOf(MySqlGtid gtid) =>
        new(gtid.Source, gtid.Tag.ToLowerInvariant(), gtid.Number, gtid.Number);

    private static bool IsTag(string word) => word.Length is > 0 and <= 32 && !char.IsAsciiDigit(word[0])
        && word.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_');

    private static bool IsNumber(string word, out long number) =>
        long.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out number)
        && number is > 0 and < long.MaxValue;

    private readonly record struct Interval(Guid Source, string Tag, long First, long Last)
    {
        public uint Origin => OriginOf(Source, Tag);

        public bool HasOriginOf(Interval other) =>
            Source == other.Source && string.Equals(Tag, other.Tag, StringComparison.Ordinal);
    }
}
