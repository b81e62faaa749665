using System.Globalization;
using System.Net;
using System.Runtime.Serialization;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Messages;

namespace ActorOrchestrator.ChangeCapture.Tests.Mapping;

/// <summary>Goal: conversions that MySqlConnector cannot judge, and their errors. Method: rows of one column.</summary>
public sealed class ValueTests
{
    private enum Status : byte
    {
        New,
        InProgress,
        [EnumMember(Value = "n/a")]
        Unknown,
    }

    [Fact]
    public void An_enum_is_read_from_a_number_a_name_or_a_set()
    {
        Assert.Equal(Status.InProgress, Get<Status>("INT", "1"));
        Assert.Equal((Status)9, Get<Status?>("INT", "9"));
        Assert.Equal(Status.InProgress, Get<Status>("TEXT", "IN_PROGRESS"));
        Assert.Equal(Status.Unknown, Get<Status>("TEXT", "n/a"));
        Assert.Equal(FileShare.Read | FileShare.Delete, Get<FileShare>("TEXT", "Read, Delete"));
        Assert.Equal(FileShare.None, Get<FileShare>("SET('read')", ""));
    }

    [Fact]
    public void Text_is_read_as_JSON_or_by_a_type_converter()
    {
        const string Json = """[{"id": 1, "status": "inProgress"}]""";
        using JsonDocument document = Get<JsonDocument>("JSON", Json)!;

        Assert.Equal([new Line(1, Status.InProgress)], Get<List<Line>>("JSON", Json));
        Assert.Equal((Json, Json), ($"{Get<JsonElement>("JSON", Json)}", $"{document.RootElement}"));
        Assert.Null(Get<Line>("JSON", "null"));
        Assert.Equal(new Card("DE02"), Get<Payment>("JSON", """{"Iban":"DE02","$type":"card"}"""));
        Assert.Equal(new Uri("https://example.com/a"), Get<Uri>("TEXT", "https://example.com/a"));
        Assert.Equal(IPAddress.Loopback, Get<IPAddress>("TEXT", "127.0.0.1"));
    }

    [Fact]
    public void Errors_name_the_column_and_both_types_but_not_the_value()
    {
        Fails<int, FormatException>("TEXT", "sesame");
        Fails<int, FormatException>("DECIMAL(9,2)", "777.77");
        Fails<int, InvalidCastException>("INT", null);
        Fails<uint, OverflowException>("INT", "-77777");
        Fails<Guid, FormatException>("TEXT", "sesame");
        Fails<Guid, FormatException>("BLOB", "sesame");
        Fails<Guid, InvalidCastException>("INT", "77777");
        Fails<Status, FormatException>("TEXT", "sesame");
        Fails<Status, FormatException>("TEXT", "New,InProgress");
        Fails<Status, OverflowException>("INT", "77777");
        Fails<TimeOnly, OverflowException>("TIME", "24:00:00");
        Fails<DateOnly, InvalidCastException>("INT", "77777");
        Fails<Line, FormatException>("JSON", "sesame");
        Fails<Line, InvalidCastException>("INT", "77777");
    }

    [Theory]
    [InlineData("e004253f894fd3419a0c0305e82c3301")]
    [InlineData("41d34f893f2504e09a0c0305e82c3301")]
    public void A_binary_Guid_that_evidently_has_another_byte_order_is_refused(string hex)
    {
        static Guid Read(string hex) =>
            Change.Insert(new { Id = Convert.FromHexString(hex) }).ToUntyped().Row!.Get<Guid>("id");

        Assert.Matches("GuidFormat", Assert.Throws<FormatException>(() => Read(hex)).Message);
        Assert.Equal(new Guid("3f2504e0-4f89-41d3-9a0c-0305e82c3301"), Read("3f2504e04f8941d39a0c0305e82c3301"));
    }

    [Theory]
    [InlineData("INT", "65")]
    [InlineData("BIGINT UNSIGNED", "18446744073709551615")]
    [InlineData("DOUBLE", "2.5")]
    [InlineData("DECIMAL(9,0)", "7")]
    [InlineData("DECIMAL(65,30)", "1.000000000000000000000000000001")]
    [InlineData("TEXT", "true")]
    [InlineData("TEXT", "2024-05-06")]
    [InlineData("DATETIME", "2024-05-06 07:08:09")]
    public void Whatever_ChangeType_converts_has_the_same_result(string type, string text)
    {
        ChangeRow row = Written.Row(Written.Table($"c {type}"), text);
        Action[] targets =
        [
            Compare<object>, Compare<string>, Compare<bool>, Compare<char>, Compare<int>, Compare<ulong>,
            Compare<float>, Compare<decimal>, Compare<DateTime>,
        ];
        Assert.All(targets, compare => compare());

        void Compare<T>()
        {
            object Expected() => Convert.ChangeType(row[0]!, typeof(T), CultureInfo.InvariantCulture);
            if (Record.Exception(Expected) is null)
            {
                Assert.Equal(Expected(), row.Get<T>("c"));
            }
        }
    }

    [Fact]
    public void A_row_is_serialized_and_printed_as_its_values()
    {
        const string Json = """{"id":1,"total":20.50,"day":"2024-05-06","data":"aGk=","note":null}""";
        Change change = Written.Insert(
            Written.Table("id INT, total DECIMAL(9,2), day DATE, data BLOB, note TEXT"),
            "1", "20.50", "2024-05-06", "hi", null);

        Assert.Equal((Json, Json), (JsonSerializer.Serialize(change.After), $"{change.After}"));
        Assert.Contains($"\"After\":{Json}", JsonSerializer.Serialize(change), StringComparison.Ordinal);
        Assert.Contains($"After = {Json}", $"{change}", StringComparison.Ordinal);
    }

    private static T? Get<T>(string type, string? text) => Written.Row(Written.Table($"c {type}"), text).Get<T>("C");

    private static void Fails<T, TException>(string type, string? text)
        where TException : Exception
    {
        TException failure = Assert.Throws<TException>(() => Get<T>(type, text));
        Assert.Matches($@"shop\.t\.c \(\w+\) to {typeof(T).Name}:", failure.Message);
        Assert.DoesNotContain(text ?? "sesame", $"{failure}", StringComparison.Ordinal);
    }

    [System.Text.Json.Serialization.JsonDerivedType(typeof(Card), "card")]
    private abstract record Payment;

    private sealed record Card(string Iban) : Payment;

    private sealed record Line(int Id, Status Status);
}
