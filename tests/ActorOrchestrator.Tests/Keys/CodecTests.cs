using System.Buffers;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: what a codec writes it reads again, and what it cannot read it says (D6, L11).
/// Method: random values there and back; broken bytes for each codec.
/// </summary>
public sealed class CodecTests
{
    [Fact]
    public void Values_come_back_as_they_were_written()
    {
        Prop.ForAll<long>(value => Again(Codec.Int64, value) == value).QuickCheckThrowOnFailure();
        Prop.ForAll<byte[]>(value => value is null || Again(Codec.Bytes, value).Span.SequenceEqual(value))
            .QuickCheckThrowOnFailure();
        foreach (long value in new[] { long.MinValue, long.MaxValue, 0 })
        {
            Assert.Equal(value, Again(Codec.Int64, value));
        }

        Assert.Equal("", Again(Codec.Utf8, ""));
        Assert.Equal("ä😀", Again(Codec.Utf8, "ä😀"));
        var info = new MemberInfo("a", "b:1", "2", "3", DateTimeOffset.UnixEpoch);
        Assert.Equal(info, Again(Codec.Json(MemberJson.Default.MemberInfo), info));
        var message = new KeyValue { Key = ByteString.CopyFromUtf8("k"), Lease = 7 };
        Assert.Equal(message, Again(Codec.Protobuf<KeyValue>(), message));
    }

    [Fact]
    public void Plain_values_come_back_from_text_that_people_can_read()
    {
        var noon = new DateTimeOffset(2030, 1, 31, 12, 0, 0, TimeSpan.FromHours(1));
        var id = Guid.Parse("f81d4fae-7dec-11d0-a765-00a0c91e6bf6");
        Assert.Equal((0.1, "0.1"), Text(Codec.Double, 0.1));
        Assert.Equal((true, "true"), Text(Codec.Boolean, true));
        Assert.Equal((noon, "2030-01-31T12:00:00.0000000+01:00"), Text(Codec.DateTimeOffset, noon));
        Assert.Equal((TimeSpan.FromMinutes(90), "01:30:00"), Text(Codec.TimeSpan, TimeSpan.FromMinutes(90)));
        Assert.Equal((id, "f81d4fae-7dec-11d0-a765-00a0c91e6bf6"), Text(Codec.Guid, id));
        Assert.Equal((Isolation.WriteSet, "WriteSet"), Text(Codec.Enum<Isolation>(), Isolation.WriteSet));
        Assert.Equal(
            (new Plan("a", Isolation.WriteSet), """{"name":"a","isolation":"WriteSet"}"""),
            Text(Codec.Json<Plan>(), new Plan("a", Isolation.WriteSet)));
        Prop.ForAll<double>(value => Again(Codec.Double, value).Equals(value)).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void Text_that_no_codec_has_written_is_malformed()
    {
        Assert.Throws<FormatException>(() => Codec.Double.Read("a"u8));
        Assert.Throws<FormatException>(() => Codec.Boolean.Read("1"u8));
        Assert.Throws<FormatException>(() => Codec.DateTimeOffset.Read("2030-01-31"u8));
        Assert.Throws<FormatException>(() => Codec.TimeSpan.Read("90m"u8));
        Assert.Throws<FormatException>(() => Codec.Guid.Read("f81d"u8));
        Assert.Throws<FormatException>(() => Codec.Enum<Isolation>().Read("writeSet"u8));
        Assert.Throws<FormatException>(() => Codec.Enum<Isolation>().Read("0"u8));
        Assert.Throws<FormatException>(() => Codec.Json<Plan>().Read("null"u8));
        Assert.Throws<ArgumentOutOfRangeException>(() => Written(Codec.Enum<Isolation>(), (Isolation)99));
    }

    [Fact]
    public void A_number_is_decimal_text()
    {
        Assert.Equal("-12", Encoding.UTF8.GetString(Written(Codec.Int64, -12).Span));
        foreach (string bad in new[] { "", "x", "1x", "1.5", " 1", "9223372036854775808" })
        {
            Assert.Throws<FormatException>(() => Codec.Int64.Read(Encoding.UTF8.GetBytes(bad)));
        }
    }

    [Fact]
    public void What_cannot_be_read_throws()
    {
        Assert.ThrowsAny<ArgumentException>(() => Codec.Utf8.Read([0xff]));
        ICodec<MemberInfo> json = Codec.Json(MemberJson.Default.MemberInfo);
        Assert.Throws<JsonException>(() => json.Read("{"u8));
        Assert.Throws<FormatException>(() => json.Read("null"u8));
        Assert.Throws<InvalidProtocolBufferException>(() => Codec.Protobuf<KeyValue>().Read([0xff]));
    }

    [Fact]
    public void D6_A_malformed_value_is_not_an_absent_one()
    {
        Snapshot snapshot = App.At(7, App.State(App.Numbers.At("bad").Key, "x", 3), App.Number("good", 5, 4));

        var bad = Assert.IsType<Lookup<long>.Malformed>(snapshot.Get(App.Numbers, "bad"));
        Assert.Equal(("AO-STA-2401", 3), (bad.Code, bad.State.ModRevision));
        Assert.Contains("AO-TXN-3019", Assert.Throws<MalformedKeyException>(() => bad.OrElse(1)).Message);
        Assert.Equal(5, snapshot.Get(App.Numbers, "good").OrElse(1));
        Assert.IsType<Lookup<long>.Absent>(snapshot.Get(App.Numbers, "none"));
        Assert.Equal(["bad", "good"], snapshot.Lookups(App.Numbers).Select(entry => entry.Key));
        Assert.True(snapshot.Get(App.Numbers, "good").TryGet(out long good));
        Assert.False(snapshot.Get(App.Numbers, "none").TryGet(out _));
        Assert.Equal(5, good);
        Assert.Throws<MalformedKeyException>(() => bad.TryGet(out _));
        Assert.Equal(1, snapshot.Get(App.Numbers, "none").OrElse(1));
    }

    [Fact]
    public void D2_A_value_is_read_once_however_many_snapshots_have_it()
    {
        var codec = new CountingCodec();
        KeyFamily<string, long> family = KeySchema.Under(App.Prefix).Table<string, long>("n/{id}", codec);
        KeyState state = App.Number("a", 5, 3);

        for (int revision = 3; revision < 6; revision++)
        {
            Assert.Equal(5, App.At(revision, state).Get(family, "a").OrElse(0));
            Assert.Single(App.At(revision, state).All(family));
        }

        Assert.Equal(1, codec.Reads);
        Assert.Equal(5, App.At(6, state).Get(App.Numbers, "a").OrElse(0)); // Another family may read it otherwise.
    }

    [Fact]
    public void D3_A_key_without_a_value_is_present()
    {
        Snapshot snapshot = App.At(7, App.Text("a", "", 3));

        Assert.Equal("", Assert.IsType<Lookup<string>.Found>(snapshot.Get(App.Texts, "a")).Value);
        Assert.Equal(1, snapshot.Count);
    }

    private static (T Value, string Text) Text<T>(ICodec<T> codec, T value) =>
        (Again(codec, value), Encoding.UTF8.GetString(Written(codec, value).Span));

    private static T Again<T>(ICodec<T> codec, T value) => codec.Read(Written(codec, value).Span);

    private static ReadOnlyMemory<byte> Written<T>(ICodec<T> codec, T value)
    {
        var buffer = new ArrayBufferWriter<byte>();
        codec.Write(value, buffer);
        return buffer.WrittenMemory;
    }

    private sealed record Plan(string Name, Isolation Isolation);

    private sealed class CountingCodec : ICodec<long>
    {
        public int Reads { get; private set; }

        public void Write(long value, IBufferWriter<byte> to) => Codec.Int64.Write(value, to);

        public long Read(ReadOnlySpan<byte> from)
        {
            Reads++;
            return Codec.Int64.Read(from);
        }
    }
}
