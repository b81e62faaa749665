using System.IO.Hashing;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Decoding;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Json;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Tests.Support;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: what a healthy server rarely sends is read or refused. Method: events written by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class DecoderTests
{
    // The type, then the body. The table is d.t (INT, DECIMAL(4,2), VARCHAR(9), TIME(2), JSON).
    private const string Begin = "A2 0500000000000000 00000000 00";
    private const string Map =
        "13 010000000000 0000 016400 017400 05 03F60F13F5 06 040209000204 00 010100 02012D 080100";
    private const string Row = "00 07000000 8132 0161 80000132 0D000000 0001000C000B00010005010061";
    private const string Insert = $"17 010000000000 0100 05 1F {Row}";
    private const string Patch = $"27 010000000000 0100 0200 05 1F 10 {Row} 0101 00 09000000 00 03242E61 03050200";
    private const string Query = "02 0000000000000000 01 0000 0700 042D002D002D00 6400 44524F50";
    private const string Commit = "10 0000000000000000";

    [Fact]
    public void Events_written_by_hand_are_read() => Assert.Equal(
        """[ DROP 7,1.50,a,00:00:01.50,{"a": 1}>(absent),(absent),(absent),(absent),{"a": 2} ]""",
        Decode(Begin, Query, Map, Patch, Commit).Story());

    [Fact]
    public void Any_damaged_byte_gives_values_or_an_error_with_a_kind()
    {
        using var zstd = new ZstdSharp.Compressor();
        byte[] inner = Frame(Bytes(Insert))[..^4];
        inner[9] -= 4;
        byte[][] events = [.. new[] { Begin, Query, Map, Patch }.Select(Bytes), [40, 2, 1, 0, 0, .. zstd.Wrap(inner)]];
        Assert.Equal(2, Decode(events.Select(one => Frame(one))).Images().Count());
        HashSet<BinlogErrorKind> kinds = [];

        foreach ((byte[] victim, int at) in events.SelectMany(one => one.Select((_, at) => (one, at))))
        {
            for (int value = 0; value < 256; value += value is < 20 or > 240 || at == 0 || TestRun.IsLong ? 1 : 17)
            {
                byte[] damaged = [.. victim[..at], (byte)value, .. value == victim[at] ? [] : victim[(at + 1)..]];
                try
                {
                    Decode(events.Select(one => Frame(one == victim ? damaged : one))).Story();
                }
                catch (BinlogException error)
                {
                    kinds.Add(error.Kind);
                }
            }
        }

        Assert.Superset(new HashSet<BinlogErrorKind> { BinlogErrorKind.Corrupt, BinlogErrorKind.InvalidText }, kinds);
    }

    [Fact]
    public void A_wrong_checksum_is_found()
    {
        byte[] bytes = Frame(Bytes(Begin));
        bytes[20] ^= 1;

        Fails(BinlogErrorKind.Corrupt, () => Decode([bytes]));
    }

    [Fact]
    public void An_unknown_event_stops_unless_it_is_marked_ignorable()
    {
        Assert.Empty(Decode([Frame([99], flags: 0x80)]));
        Fails(BinlogErrorKind.Unsupported, () => Decode("63"));
    }

    [Fact]
    public void An_unknown_column_type_stops_only_the_reader_of_that_table()
    {
        List<BinlogEvent> log = Decode(Begin, Map.Replace("03F6", "63F6", StringComparison.Ordinal), Insert, Commit);

        Fails(BinlogErrorKind.Unsupported, () => log.Story());
    }

    [Fact]
    public void A_transaction_without_an_end_is_not_merged_with_the_next() =>
        Fails(BinlogErrorKind.Corrupt, () => Decode(Begin, Map, Insert, Begin));

    [Fact]
    public void Offsets_count_on_beyond_4_gibibytes() => Assert.Equal(
        (1L << 32) + 20,
        Decode([Frame(Bytes(Begin), end: uint.MaxValue - 10), Frame(Bytes(Commit), end: 20)])[1].Position.Offset);

    [Theory]
    [InlineData("utf8", "61FF")]
    [InlineData("cp932", "87908540")]
    [InlineData("ascii_bin", "80")]
    public void Bytes_that_are_not_text_are_never_replaced(string set, string hex) =>
        Fails(BinlogErrorKind.InvalidText, () => CharacterSet.FromName(set)!.Decode(Bytes(hex)));

    [Fact]
    public void Json_that_contains_itself_is_refused() =>
        Fails(BinlogErrorKind.Corrupt, () => JsonText.Of(BinaryJson.Document(Bytes("02 0100 0700 020000"))));

    [Theory]
    [InlineData("84 3FFFFFFF 4B0400")]
    [InlineData("89 02 4B0400")]
    [InlineData("89 00 4B0400")]
    public void Compressed_data_must_have_the_length_that_it_claims(string hex) =>
        Fails(BinlogErrorKind.Corrupt, () => Zlib.Inflate(Bytes(hex), 1000));

    [Theory]
    [InlineData("A2 06000000000000000000000000", Insert)]
    [InlineData(Begin, Insert + Row)]
    [InlineData(Begin, Commit)]
    public void A_transaction_that_differs_after_a_reconnect_is_refused(string begin, string next)
    {
        var filter = new ReplayFilter();
        Assert.True(Decode(Begin, Map, Insert).TrueForAll(filter.IsNew));

        filter.Restart();

        Fails(BinlogErrorKind.TransactionChanged, () => Decode(begin, Map, next).FindAll(filter.IsNew));
    }

    [Theory]
    [InlineData("-- a\n# b\n/* c */ delete from t", true)]
    [InlineData("/*!50000REPLACE t VALUES (1) */", true)]
    [InlineData("SET STATEMENT a = ' FOR x' FOR UPDATE t SET a = 1", true)]
    [InlineData("CREATE OR REPLACE TABLE t (SELECT 1)", true)]
    [InlineData("CREATE TABLE t AS VALUES (1)", true)]
    [InlineData("CREATE TABLE t TABLE u", true)]
    [InlineData("CREATE TABLE d.select (`select` INT COMMENT 'a\\' select') /* select */", false)]
    [InlineData("CREATE TABLE t (a INT) PARTITION BY LIST (a) (PARTITION p VALUES IN (1))", false)]
    [InlineData("CREATE VIEW v AS SELECT 1", false)]
    [InlineData("SET PASSWORD FOR do = 'x'", false)]
    [InlineData("ANALYZE TABLE t", false)]
    public void Statements_that_change_rows_are_told_from_others(string sql, bool changesRows) =>
        Assert.Equal(changesRows, Statements.ChangesRows(new("", sql)));

    private static void Fails(BinlogErrorKind kind, Func<object> action) =>
        Assert.Equal(kind, Assert.Throws<BinlogException>(action).Kind);

    private static byte[] Bytes(string hex) => Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal));

    private static byte[] Frame(byte[] content, uint end = 100, byte flags = 0)
    {
        byte[] bytes =
        [
            0, 0, 0, 0, content[0], 1, 0, 0, 0, .. Little.Bytes((ulong)content.Length + 22, 4),
            .. Little.Bytes(end, 4), flags, 0, .. content[1..],
        ];
        return [.. bytes, .. Crc32.Hash(bytes)];
    }

    private static List<BinlogEvent> Decode(params string[] events) => Decode(events.Select(hex => Frame(Bytes(hex))));

    private static List<BinlogEvent> Decode(IEnumerable<byte[]> frames)
    {
        Dictionary<int, CharacterSet?> collations = new() { [45] = CharacterSet.Utf8 };
        var server = new ServerFacts(new(ServerFlavor.MariaDb, new(10, 11), 1, true), "", true, collations);
        using var decoder = new EventDecoder(server, new() { EventBytesMax = 1024 }, new(new("b.1", 4), null));
        List<BinlogEvent> events = [];
        foreach (byte[] frame in frames)
        {
            decoder.Accept(frame);
            while (decoder.Next() is { } next)
            {
                events.Add(next);
            }
        }

        return events;
    }
}
