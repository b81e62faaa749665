using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Rows;

/// <summary>Reads the stored forms of dates and times into <see cref="PackedTime"/>.</summary>
internal static class TimeColumns
{
    private const long Million = 1_000_000;
    private const long OldTimeZero = 839 * 3600 * Million;

    /// <summary>The microseconds of the last digit, by the number of digits.</summary>
    private static ReadOnlySpan<int> Unit => [1_000_000, 100_000, 10_000, 1000, 100, 10, 1];

    private static ReadOnlySpan<byte> OldTimeBytes => [3, 4, 4, 5, 5, 5, 6];

    private static ReadOnlySpan<byte> OldDateTimeBytes => [5, 6, 6, 7, 7, 7, 8];

    public static BinlogValue Read(ref ByteReader reader, BinlogType type, int digits)
    {
        int bytes = (digits + 1) / 2;
        int unit = Unit[2 * bytes];
        switch (type)
        {
            case BinlogType.Date:
                long date = reader.Little(3);
                return new(ValueKind.Date, PackedTime.Date(date >> 9, (date >> 5) & 15, date & 31));
            case BinlogType.DateTime:
                long whole = (reader.Big(5) & 0x7f_ffff_ffff) << 24;
                return new(ValueKind.DateTime, whole + (reader.Big(bytes) * unit), digits);
            case BinlogType.Timestamp:
                return Timestamp(reader.Big(4), reader.Big(bytes) * unit, digits);
            default:
                long time = reader.Big(3 + bytes) - (0x800000L << (8 * bytes));
                (long seconds, long fraction) = Math.DivRem(Math.Abs(time), 1L << (8 * bytes));
                return new(ValueKind.Time, Math.Sign(time) * ((seconds << 24) + (fraction * unit)), digits);
        }
    }

    /// <summary>The formats before MySQL 5.6, and with fractions those of MariaDB 5.3.</summary>
    public static BinlogValue ReadOld(ref ByteReader reader, BinlogType type, int digits)
    {
        switch (type, digits)
        {
            case (BinlogType.OldTimestamp, 0):
                return Timestamp(reader.Little(4), 0, 0);
            case (BinlogType.OldTimestamp, _):
                return Timestamp(reader.Big(4), reader.Big((digits + 1) / 2) * Unit[digits], digits);
            case (BinlogType.OldTime, 0):
                return new(ValueKind.Time, FromDigits(reader.Little(3) << 40 >> 40));
            case (BinlogType.OldTime, _):
                long span = (reader.Big(OldTimeBytes[digits]) * Unit[digits]) - OldTimeZero;
                return new(ValueKind.Time, FromMicroseconds(span), digits);
            case (_, 0):
                (long day, long time) = Math.DivRem(reader.Little(8), Million);
                return new(
                    ValueKind.DateTime, PackedTime.Date(day / 10_000, day / 100 % 100, day % 100) + FromDigits(time));
            default:
                long all = reader.Big(OldDateTimeBytes[digits]) * Unit[digits];
                (long days, long rest) = Math.DivRem(all, TimeSpan.MicrosecondsPerDay);
                return new(ValueKind.DateTime, (days << 41) + FromMicroseconds(rest), digits);
        }
    }

    private static BinlogValue Timestamp(long seconds, long microseconds, int digits)
    {
        (int year, int month, int day) = DateTime.UnixEpoch.AddTicks(seconds * TimeSpan.TicksPerSecond);
        long packed = PackedTime.Date(year, month, day) + FromMicroseconds((seconds % 86_400 * Million) + microseconds);
        return new(ValueKind.Timestamp, seconds + microseconds == 0 ? 0 : packed, digits);
    }

    private static long FromDigits(long time) => PackedTime.Time(time / 10_000, time / 100 % 100, time % 100);

    private static long FromMicroseconds(long time) =>
        PackedTime.Time(time / Million / 3600, time / Million / 60 % 60, time / Million % 60) + (time % Million);
}
