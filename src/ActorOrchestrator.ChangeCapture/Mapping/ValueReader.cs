using System.Buffers.Binary;
using System.ComponentModel;
using System.Globalization;
using System.Net;
using System.Text.Json;

namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>Converts the values of columns to one .NET type. Immutable.</summary>
internal sealed class ValueReader
{
    private readonly Type _type;
    private readonly bool _allowsNull;
    private readonly Conversion _convert;

    public ValueReader(Type type, bool allowsNull)
    {
        (_type, _allowsNull) = (Nullable.GetUnderlyingType(type) ?? type, allowsNull);
        Conversion? scalar = ScalarConversion();
        IsJson = scalar is null;
        _convert = scalar ?? FromJson;
    }

    private delegate object? Conversion(object value, ChangeTable table, int column);

    /// <summary>Whether the type is not a single value, and so is read from JSON.</summary>
    public bool IsJson { get; }

    private static CultureInfo Invariant => CultureInfo.InvariantCulture;

    public static ValueReader Of<T>() => Cache<T>.Reader;

    /// <summary>Throws what <see cref="ChangeRow.Get{T}"/> documents.</summary>
    public object? Read(ChangeRow row, int column)
    {
        object? value = row.ValueToConvert(column);
        if (value is not null && !_type.IsInstanceOfType(value))
        {
            try
            {
                value = _convert(value, row.Table, column);
            }
            catch (Exception) when (value is "" && row.Table.LaterRequired.Contains(column))
            {
                // The server's value for a new NOT NULL column without a default.
                value = null;
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                throw Explain(failure, value!, Describe(row.Table, column));
            }
        }

        // A migration backfills such a column, so an update with the real value follows.
        if (value is null && !_allowsNull && row.Table.LaterRequired.Contains(column))
        {
            return Placeholder();
        }

        return value is not null || _allowsNull
            ? value
            : throw new InvalidCastException($"{Describe(row.Table, column)}: the value is NULL. Use a nullable type.");
    }

    private static Guid ToGuid(object value, ChangeTable table, int column)
    {
        if (value is not byte[] bytes)
        {
            return value is "" ? Guid.Empty : Guid.Parse((string)value);
        }

        if (bytes.Length is not BinaryGuid.Length)
        {
            return Guid.Parse(bytes);
        }

        return BinaryGuid.Read(bytes, table.IsUuid(column) ? GuidFormat.Binary16 : table.Conventions.GuidFormat);
    }

    private static DateTime ToDateTime(object value, DateTimeKind kind = default) => value switch
    {
        DateOnly day => day.ToDateTime(TimeOnly.MinValue, kind),
        DateTimeOffset instant => instant.UtcDateTime,
        _ => Convert.ToDateTime(value, Invariant),
    };

    /// <summary>MySqlConnector and Pomelo store a <see cref="DateTimeOffset"/> as a DATETIME in UTC.</summary>
    private static DateTimeOffset ToDateTimeOffset(object value) => value is string text
        ? DateTimeOffset.Parse(text, Invariant, DateTimeStyles.AssumeUniversal)
        : new DateTimeOffset(ToDateTime(value).Ticks, TimeSpan.Zero);

    private static DateOnly ToDateOnly(object value) =>
        value is string text ? DateOnly.Parse(text, Invariant) : DateOnly.FromDateTime(ToDateTime(value));

    private static TimeOnly ToTimeOnly(object value) =>
        value is string text ? TimeOnly.Parse(text, Invariant) : TimeOnly.FromTimeSpan((TimeSpan)value);

    private static IPAddress ToAddress(object value) =>
        value is string text ? IPAddress.Parse(text) : new IPAddress((byte[])value);

    /// <summary>Pomelo stores a <c>[Timestamp] byte[]</c> property as a TIMESTAMP.</summary>
    private static byte[] ToRowVersion(object value)
    {
        byte[] version = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(version, ((DateTimeOffset)value).UtcTicks);
        return version;
    }

    /// <summary>Each casts the value to what it accepts, so any other is an <see cref="InvalidCastException"/>.
    /// </summary>
    private Conversion? ScalarConversion() => _type switch
    {
        { IsEnum: true } => EnumConversion(),
        _ when _type == typeof(Guid) => (value, table, column) => ToGuid(value, table, column),
        _ when _type == typeof(DateTime) => (value, table, _) => ToDateTime(value, table.Conventions.DateTimeKind),
        _ when _type == typeof(DateTimeOffset) => (value, _, _) => ToDateTimeOffset(value),
        _ when _type == typeof(DateOnly) => (value, _, _) => ToDateOnly(value),
        _ when _type == typeof(TimeOnly) => (value, _, _) => ToTimeOnly(value),
        _ when _type == typeof(TimeSpan) => (value, _, _) => TimeSpan.Parse((string)value, Invariant),
        _ when _type == typeof(IPAddress) => (value, _, _) => ToAddress(value),
        _ when _type == typeof(byte[]) => (value, _, _) => ToRowVersion(value),
        _ when _type == typeof(object) || Type.GetTypeCode(_type) is not TypeCode.Object => ToPrimitive,
        _ => CustomConversion(),
    };

    private Conversion EnumConversion()
    {
        var parser = new EnumParser(_type);
        return (value, _, _) => value switch
        {
            string text => parser.FromText(text),
            float or double => throw new InvalidCastException(),
            _ => parser.FromNumber(value),
        };
    }

    /// <summary>For types such as <see cref="Uri"/> and strongly typed ids.</summary>
    private Conversion? CustomConversion()
    {
        TypeConverter converter = TypeDescriptor.GetConverter(_type);
        return converter.CanConvertFrom(typeof(string))
            ? (value, _, _) => converter.ConvertFromInvariantString(((IConvertible)value).ToString(Invariant))
            : null;
    }

    private object ToPrimitive(object value, ChangeTable table, int column)
    {
        // An integer type takes the DECIMAL 20.00, but not 20.50.
        bool isIntegral = Type.GetTypeCode(_type) is TypeCode.Boolean or (>= TypeCode.SByte and <= TypeCode.UInt64);
        if (isIntegral && value is string digits && table.Columns[column].Kind is ColumnKind.Decimal)
        {
            decimal number = decimal.Parse(digits, Invariant);
            value = decimal.IsInteger(number) ? number : throw new FormatException();
        }

        return Convert.ChangeType(value, _type, Invariant);
    }

    private object? FromJson(object value, ChangeTable table, int column) => value is byte[] utf8
        ? JsonSerializer.Deserialize(utf8, _type, EntityJson.ColumnOptions)
        : JsonSerializer.Deserialize((string)value, _type, EntityJson.ColumnOptions);

    private object? Placeholder() => _type switch
    {
        _ when _type == typeof(string) => "",
        { IsArray: true } => Array.CreateInstanceFromArrayType(_type, 0),
        _ when _type.IsValueType || _type.GetConstructor([]) is not null => Activator.CreateInstance(_type),
        _ => null,
    };

    private string Describe(ChangeTable table, int column) =>
        $"Cannot convert {table}.{table.Columns[column].Name} ({table.Columns[column].Kind}) to {Names.Of(_type)}";

    /// <summary>The cause is left out: it may quote the value, and errors are logged and stored in etcd.</summary>
    private Exception Explain(Exception failure, object value, string subject) => failure switch
    {
        OverflowException or ArgumentOutOfRangeException =>
            new OverflowException($"{subject}: the value is outside the range of that type."),
        InvalidCastException or NotSupportedException or InvalidOperationException =>
            new InvalidCastException($"{subject}: there is no such conversion."),
        _ when _type == typeof(Guid) && value is byte[] { Length: BinaryGuid.Length } =>
            new FormatException($"{subject}: the value is not a big-endian UUID. {BinaryGuid.Advice}"),
        _ when _type.IsEnum => new FormatException($"{subject}: the value is not a member of that enum."),
        _ when IsJson => new FormatException($"{subject}: the value is not JSON of that type."),
        _ => new FormatException($"{subject}: the value is not valid for that type."),
    };

    private static class Cache<T>
    {
        public static readonly ValueReader Reader = new(typeof(T), allowsNull: default(T) is null);
    }
}
