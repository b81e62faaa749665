using System.Net;
using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.MySql.Schemas.Values;

namespace ActorOrchestrator.ChangeCapture.Tests.Mapping;

/// <summary>
/// Goal: an actor gets the values that a handler would get, and none is made up when a change waits during a deploy.
/// Method: the codec of changes, with several versions of a type.
/// </summary>
public sealed class StoredChangeTests
{
    [Fact]
    public void A_change_of_release_0_4_0_is_read_and_a_renamed_member_of_it_is_refused()
    {
        byte[] stored = [.. """{"kind":"Insert","before":null,"after":{"id":1,"total":250},"table":"s.t"}"""u8];

        FormatException refusal = Assert.Throws<FormatException>(() => new ChangeCodec<Renamed>().Read(stored));

        Assert.StartsWith("$.after lacks amount", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(new Order(1, 250), new ChangeCodec<Order>().Read(stored).Row);
    }

    [Fact]
    public void Members_that_JSON_cannot_carry_arrive()
    {
        byte[] stored = Store<Hidden>(Insert(new { Tenant = 7, Address = "10.0.0.1" }));

        Hidden row = new ChangeCodec<Hidden>().Read(stored).Row;

        Assert.Equal((7, IPAddress.Parse("10.0.0.1")), (row.Tenant, row.Address));
    }

    [Fact]
    public void Each_kind_of_value_is_mapped_as_for_a_handler()
    {
        ColumnKind[] kinds =
        [
            ColumnKind.Integer, ColumnKind.Bits, ColumnKind.Float, ColumnKind.Double, ColumnKind.Decimal,
            ColumnKind.Text, ColumnKind.Bytes, ColumnKind.Bytes, ColumnKind.Date, ColumnKind.Time, ColumnKind.DateTime,
            ColumnKind.Timestamp, ColumnKind.DateTime, ColumnKind.Integer,
        ];
        byte[] guid = Guid.Parse("0190a0b0-c0d0-7e0f-8102-030405060708").ToByteArray(bigEndian: true);
        var moment = new DateTime(2024, 2, 29, 1, 2, 3, 4, 5, DateTimeKind.Utc);
        Cell[] cells =
        [
            Cell.Unsigned(ulong.MaxValue), Cell.Of(CellKind.Unsigned, 5), Cell.Of(0.1f), Cell.Of(1e-300),
            Cell.Of("1.50"), Cell.Of("\"\\\n\0\u2028я👍"), Cell.Of(CellKind.Bytes, guid),
            Cell.Of(CellKind.Bytes, guid),
            Cell.Of(CellKind.Date, moment.Date.Ticks), Cell.Of(CellKind.Time, -TimeSpan.FromHours(838.5).Ticks),
            Cell.Of(CellKind.DateTime, moment.Ticks), Cell.Of(CellKind.Timestamp, moment.Date.Ticks),
            Cell.Of("0000-00-00").As(CellKind.RequiredInvalidDate), default,
        ];
        var table = new ChangeTable(
            "s", "t", [.. kinds.Select((kind, at) => new ChangeColumn($"{(char)('a' + at)}", kind))], [])
        {
            Conventions = new(GuidFormat.LittleEndianBinary16, DateTimeKind.Utc, ConvertZeroDateTime: true),
            UuidColumns = [7],
            LaterRequired = [13],
        };
        var row = new ChangeRow(cells, table);
        var change = new Change(ChangeKind.Update, table, row, row, new ChangeOrigin(9, default)) { Number = 3 };

        Change<Values> delivered = new ChangeCodec<Values>().Read(Store<Values>(change));

        Assert.Equal(change.To<Values>(), delivered);
        Assert.Equal(DateTimeKind.Utc, delivered.Row.K.Kind);
    }

    [Fact]
    public void Text_is_stored_as_UTF_8_and_unused_columns_are_not_stored()
    {
        string note = string.Concat(Enumerable.Repeat("я👍", 1_000));

        byte[] stored = Store<Noted>(Insert(new { Id = 1, Note = note, Secret = "sesame" }));

        Assert.InRange(stored.Length, 6_000, 6_300);
        Assert.True(stored.AsSpan().IndexOf("sesame"u8) < 0);
    }

    [Fact]
    public void A_member_whose_column_may_have_been_renamed_meanwhile_gets_no_default()
    {
        byte[] stored = Store<Noted>(Insert(new { Id = 1, Note = "fragile" }));

        FormatException refusal = Assert.Throws<FormatException>(() => new ChangeCodec<Commented>().Read(stored));

        Assert.Matches("Commented.Comment.*new name of Note", refusal.Message);
        Assert.Matches(
            "older version.* Longer.*DefaultValue",
            Assert.Throws<FormatException>(() => new ChangeCodec<Longer>().Read(stored)).Message);
    }

    private static Change Insert<T>(T row)
        where T : class => Change.Insert(row).ToUntyped("s.t");

    private static byte[] Store<T>(Change change)
        where T : class => new ChangeCodec<T>().Encode(change.To<T>() with { Source = change }).ToByteArray();

    private sealed record Order(int Id, int Total);

    private sealed record Noted(int Id, string? Note);

    private sealed record Commented(int Id, string? Comment);

    private sealed record Longer(int Id, string? Note, int Level);

    private sealed record Hidden([property: JsonIgnore] int Tenant, IPAddress Address);

    private sealed record Values(
        ulong A, int B, float C, double D, decimal E, string F, Guid G, Guid H, DateOnly I, TimeSpan J, DateTime K,
        DateTimeOffset L, DateTime M, int N);

    private sealed class Renamed
    {
        public int Id { get; private set; }

        public int Amount { get; private set; }
    }
}
