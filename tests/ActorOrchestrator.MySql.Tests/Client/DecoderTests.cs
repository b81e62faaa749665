using System.IO.Compression;
using System.IO.Hashing;
using System.Text;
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
        byte[][] events = [.. new[] { Begin, Query, Map, Patch }.Select(Bytes), Payload(Compress(Inner(Insert)))];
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
    public void A_compressed_transaction_may_have_the_window_of_level_22_but_no_larger_one()
    {
        Assert.Single(DecodeCompressed(WithWindow(windowLog2: 27, Inner(Insert))).Images());
        Fails(BinlogErrorKind.Corrupt, () => DecodeCompressed(WithWindow(windowLog2: 28, Inner(Insert))));
    }

    [Fact]
    public void A_compressed_transaction_must_consist_of_whole_frames()
    {
        byte[] frame = Compress(Inner(Insert));

        Assert.Equal(2, DecodeCompressed([.. frame, .. frame]).Images().Count());
        Fails(BinlogErrorKind.Corrupt, () => DecodeCompressed(frame[..^1]));
        Fails(BinlogErrorKind.Corrupt, () => DecodeCompressed([.. frame, 0]));
        Fails(BinlogErrorKind.Corrupt, () => DecodeCompressed([.. frame, 0, .. frame[1..]]));
    }

    [Fact]
    public void A_compressed_event_must_not_exceed_the_limit() =>
        Fails(BinlogErrorKind.TooLarge, () => DecodeCompressed(Compress(Inner(Insert + new string('0', 2048)))));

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
    [InlineData("ujis", "8FB0")]
    [InlineData("ujis", "8FA1A1")]
    public void Bytes_that_are_not_text_are_never_replaced(string set, string hex) =>
        Fails(BinlogErrorKind.InvalidText, () => CharacterSet.FromName(set)!.Decode(Bytes(hex)));

    [Theory]
    [InlineData("ujis", "61 8FB0A1 A4A2 8FA2B7 F5A1", "a丂あ~\ue000")]
    [InlineData("eucjpms", "8FF3F3 ADA1", "ⅰ①")]
    [InlineData("cp932", "ED40 FA5C 8790", "纊纊≒")]
    [InlineData("swe7", "5B7B", "Ää")]
    public void Rare_codes_are_read_among_common_ones(string set, string hex, string text) =>
        Assert.Equal(text, CharacterSet.FromName(set)!.Decode(Bytes(hex)));

    [Theory]
    [InlineData("8.0.21", "40")]
    [InlineData("8.0.22-commercial", "A0")]
    public void The_release_that_wrote_a_file_says_whether_a_year_has_a_sign(string release, string signs) =>
        Assert.Contains(
            "2020,-5,4000000000", DecodeMySql([Format(release), .. YearRow(signs)]).Story(), StringComparison.Ordinal);

    [Fact]
    public void The_same_table_map_is_read_again_after_an_upgrade()
    {
        List<BinlogEvent> log = DecodeMySql([Format("8.0.20"), .. YearRow("40"), Format("8.4.2"), .. YearRow("40")]);

        Assert.Equal([false, true], log.OfType<RowsEvent>().Select(rows => rows.Table.Columns[1].IsUnsigned));
    }

    [Fact]
    public void A_file_that_names_no_release_is_refused() =>
        Fails(BinlogErrorKind.Corrupt, () => DecodeMySql(Format("new")));

    [Theory]
    [InlineData("5.7.20-log", "", null, 45)]
    [InlineData("5.7.20-log", "1000", false, 45)]
    [InlineData("8.4.2", "0000000001 1001 110900000000000000 12FF00 1300", true, 255)]
    [InlineData("8.4.2", "110900000000000000 122D00", null, 45)]
    public void Mysql_logs_how_timestamps_and_utf8mb4_are_meant(
        string release, string status, bool? isExplicit, int collation)
    {
        QueryEvent query = DecodeMySql(Format(release), Statement(status)).OfType<QueryEvent>().Single();

        Assert.Equal((isExplicit, collation), (query.ExplicitDefaultsForTimestamp, query.Utf8Collation));
    }

    [Theory]
    [InlineData("10.11.19-MariaDB", "0000000001", true)]
    [InlineData("10.11.19-MariaDB", "0000000000", false)]
    [InlineData("10.6.9-MariaDB", "0000000000", false)]
    [InlineData("10.6.8-MariaDB", "0000000000", null)]
    public void Mariadb_has_a_flag_for_timestamps_in_newer_releases(string release, string status, bool? isExplicit) =>
        Assert.Equal(
            isExplicit,
            Decode(Format(release), Begin, Statement(status)).OfType<QueryEvent>().Single()
                .ExplicitDefaultsForTimestamp);

    [Fact]
    public void A_date_in_a_document_is_told_from_a_string_in_the_log_and_in_a_select()
    {
        const string Text = """["2024-01-02", "2024-01-02"]""";
        const string Nested = """{"a.b": "10:00:00.000000", "a": {"c": "x", "b": "10:00:00.000000"}}""";
        byte[] stored = Bytes("02 0200 1F00 0C0A00 0F1500 0A323032342D30312D3032 0A08 000000000044B219");
        List<int> opaque = [];

        Assert.Equal(Text, Encoding.UTF8.GetString(JsonText.Print(BinaryJson.Document(stored), opaque).Span));
        Assert.Equal([1], opaque);
        Assert.Equal([1], OpaqueValues.Find(Text, """["$[0]", null, null]"""));
        Assert.Equal([2], OpaqueValues.Find(Nested, """[null, "$.\"a.b\"", null]"""));
    }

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

    /// <summary>An event in a compressed transaction, where it has no checksum.</summary>
    private static byte[] Inner(string hex)
    {
        byte[] inner = Frame(Bytes(hex))[..^4];
        Little.Bytes((ulong)inner.Length, 4).CopyTo(inner, 9);
        return inner;
    }

    private static byte[] Compress(byte[] content)
    {
        byte[] frame = new byte[ZstandardEncoder.GetMaxCompressedLength(content.Length)];
        Assert.True(ZstandardEncoder.TryCompress(content, frame, out int size));
        return frame[..size];
    }

    /// <summary>A Zstandard frame with one raw block. Like MySQL's, it states a window and no content size.</summary>
    private static byte[] WithWindow(int windowLog2, byte[] content) =>
    [
        .. Bytes("28B52FFD 00"), (byte)((windowLog2 - 10) << 3),
        .. Little.Bytes(((ulong)content.Length << 3) | 1, 3), .. content,
    ];

    private static byte[] Payload(byte[] compressed) => [40, 2, 1, 0, 0, .. compressed];

    private static List<BinlogEvent> DecodeCompressed(byte[] compressed) =>
        Decode([Frame(Bytes(Begin)), Frame(Bytes(Map)), Frame(Payload(compressed))]);

    private static List<BinlogEvent> Decode(params string[] events) => Decode(events.Select(hex => Frame(Bytes(hex))));

    private static string Format(string release) =>
        $"0F 0400 {Convert.ToHexString(Encoding.ASCII.GetBytes(release.PadRight(50, '\0')))} 00000000 13 01";

    private static string Statement(string status, string sql = "44524F50") =>
        $"02 0000000000000000 01 0000 {Bytes(status).Length:X2}00 {status} 6400 {sql}";

    /// <summary>A transaction of MySQL that adds 2020, -5 and 4000000000 to (YEAR, INT, INT UNSIGNED).</summary>
    private static string[] YearRow(string signs) =>
    [
        Statement("", "424547494E"), $"13 010000000000 0000 016400 017400 03 0D0303 00 00 0101{signs}",
        "17 010000000000 0100 03 07 00 78 FBFFFFFF 00286BEE", Commit,
    ];

    private static List<BinlogEvent> DecodeMySql(params string[] events) =>
        Decode(events.Select(hex => Frame(Bytes(hex))), ServerFlavor.MySql);

    private static List<BinlogEvent> Decode(IEnumerable<byte[]> frames, ServerFlavor flavor = ServerFlavor.MariaDb)
    {
        Dictionary<int, CharacterSet?> collations = new() { [45] = CharacterSet.Utf8 };
        var server = new ServerFacts(new(flavor, new(10, 11), 1, true), "", true, collations);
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
