using System.Buffers;
using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator;

/// <summary>The codecs that most values need.</summary>
public static class Codec
{
    /// <summary>A whole number as decimal text.</summary>
    public static ICodec<long> Int64 { get; } = new Int64Codec();

    /// <summary>A floating-point number as round-trippable text, such as <c>0.1</c>.</summary>
    public static ICodec<double> Double { get; } = new TextCodec<double>(
        value => value.ToString("R", CultureInfo.InvariantCulture),
        text => double.Parse(text, CultureInfo.InvariantCulture));

    /// <summary><c>true</c> or <c>false</c>.</summary>
    public static ICodec<bool> Boolean { get; } = new TextCodec<bool>(value => value ? "true" : "false", bool.Parse);

    /// <summary>A point in time, as <c>2030-01-31T12:00:00.0000000+01:00</c>.</summary>
    public static ICodec<DateTimeOffset> DateTimeOffset { get; } = new TextCodec<DateTimeOffset>(
        value => value.ToString("O", CultureInfo.InvariantCulture),
        text => System.DateTimeOffset.ParseExact(text, "O", CultureInfo.InvariantCulture));

    /// <summary>A duration, as <c>1.02:03:04.5000000</c>: days, hours, minutes, seconds.</summary>
    public static ICodec<TimeSpan> TimeSpan { get; } = new TextCodec<TimeSpan>(
        value => value.ToString("c", CultureInfo.InvariantCulture),
        text => System.TimeSpan.ParseExact(text, "c", CultureInfo.InvariantCulture));

    /// <summary>A GUID, as <c>f81d4fae-7dec-11d0-a765-00a0c91e6bf6</c>.</summary>
    public static ICodec<Guid> Guid { get; } =
        new TextCodec<Guid>(value => value.ToString("D"), text => System.Guid.ParseExact(text, "D"));

    /// <summary>Text in UTF-8.</summary>
    public static ICodec<string> Utf8 { get; } = new Utf8Codec();

    /// <summary>The bytes as they are.</summary>
    public static ICodec<ReadOnlyMemory<byte>> Bytes { get; } = new BytesCodec();

    /// <summary>One of the names of an enumeration, as it is written in C#. An unknown name is malformed.</summary>
    public static ICodec<T> Enum<T>()
        where T : struct, Enum => new TextCodec<T>(
            value => System.Enum.IsDefined(value) ? $"{value}" : throw NoName(value),
            text => System.Enum.TryParse(text, out T value) && $"{value}".Equals(text, StringComparison.Ordinal)
                ? value
                : throw new FormatException($"{typeof(T).Name} has no '{text}'."));

    /// <summary>JSON, with the rules and the upgrades of an entity's state: data that would not come back is refused.
    /// By default, names are in camel case, and enumerations are stored by their names.</summary>
    /// <remarks>
    /// <para>
    /// Members that the type does not know, such as those of a newer version, are kept when a patch or
    /// <c>UpdateAsync</c> changes the value. <c>PutAsync</c> and migrations replace all of it.
    /// </para>
    /// <para>The JSON value <c>null</c> is malformed: an absent value is an absent key.</para>
    /// </remarks>
    /// <example><code>schema.Table&lt;string, Order&gt;("order/{id}", Codec.Json&lt;Order&gt;())</code></example>
    /// <param name="options">Null for the default options.</param>
    [RequiresUnreferencedCode("The members of the type must not be trimmed. Pass a generated contract instead.")]
    [RequiresDynamicCode("Code is generated at run time. Pass a generated contract instead.")]
    public static ICodec<T> Json<T>(JsonSerializerOptions? options = null) =>
        new CheckedJson<T>(setting: options is null ? null : new JsonSetting(JsonContracts.Of(options)));

    /// <summary>JSON, by a generated contract: <c>Codec.Json(MyContext.Default.Order)</c>.</summary>
    /// <remarks>It has the rules of <see cref="Json{T}(JsonSerializerOptions)"/>.</remarks>
    /// <exception cref="ArgumentException">The contract does not come from its options' resolver.</exception>
    public static ICodec<T> Json<T>(JsonTypeInfo<T> contract)
    {
        ArgumentNullException.ThrowIfNull(contract);
        var contracts = JsonContracts.Of(contract.Options);
        return contract.Options.GetTypeInfo<T>() == contract
            ? new CheckedJson<T>(setting: new JsonSetting(contracts))
            : throw new ArgumentException(
                "Take the contract from a generated context, or from options.GetTypeInfo.", nameof(contract));
    }

    /// <summary>A message of Protocol Buffers.</summary>
    public static ICodec<T> Protobuf<T>()
        where T : IMessage<T>, new() => new ProtobufCodec<T>();

    private static ArgumentOutOfRangeException NoName<T>(T value) =>
        new(nameof(value), value, $"{typeof(T).Name} has no name for it.");

    private sealed class TextCodec<T>(Func<T, string> write, Func<string, T> read) : ICodec<T>
    {
        public void Write(T value, IBufferWriter<byte> to) => Utf8.Write(write(value), to);

        public T Read(ReadOnlySpan<byte> from) => read(Utf8.Read(from));
    }

    private sealed class Int64Codec : ICodec<long>
    {
        private const int DigitsMax = 20;

        public void Write(long value, IBufferWriter<byte> to)
        {
            Span<byte> text = to.GetSpan(DigitsMax);
            Utf8Formatter.TryFormat(value, text, out int written);
            to.Advance(written);
        }

        public long Read(ReadOnlySpan<byte> from) =>
            Utf8Parser.TryParse(from, out long value, out int read) && read == from.Length
                ? value
                : throw new FormatException("It is not a whole number.");
    }

    private sealed class Utf8Codec : ICodec<string>
    {
        private static readonly UTF8Encoding Strict = new(false, throwOnInvalidBytes: true);

        public void Write(string value, IBufferWriter<byte> to) => Strict.GetBytes(value, to);

        public string Read(ReadOnlySpan<byte> from) => Strict.GetString(from);
    }

    private sealed class BytesCodec : ICodec<ReadOnlyMemory<byte>>
    {
        public void Write(ReadOnlyMemory<byte> value, IBufferWriter<byte> to) => to.Write(value.Span);

        public ReadOnlyMemory<byte> Read(ReadOnlySpan<byte> from) => from.ToArray();
    }

    private sealed class ProtobufCodec<T> : ICodec<T>
        where T : IMessage<T>, new()
    {
        public void Write(T value, IBufferWriter<byte> to) => value.WriteTo(to);

        public T Read(ReadOnlySpan<byte> from)
        {
            var message = new T();
            message.MergeFrom(from);
            return message;
        }
    }
}
