namespace ActorOrchestrator.MySql.Rows;

/// <summary>What a <see cref="BinlogValue"/> holds.</summary>
public enum ValueKind
{
    /// <summary>The image lacks the column, because <c>binlog_row_image</c> is not FULL.</summary>
    Absent,

    /// <summary>SQL's NULL.</summary>
    Null,

    /// <summary>An integer with a sign.</summary>
    Signed,

    /// <summary>An UNSIGNED integer.</summary>
    Unsigned,

    /// <summary>A floating-point number of 32 bits.</summary>
    Float,

    /// <summary>A floating-point number of 64 bits.</summary>
    Double,

    /// <summary>An exact number of up to 65 digits.</summary>
    Decimal,

    /// <summary>A string of a known character set. CHAR has no trailing blanks.</summary>
    Text,

    /// <summary>A binary string, a string of an unknown character set, a geometry (SRID and WKB) or a vector.</summary>
    Bytes,

    /// <summary>A day; its parts may be zero.</summary>
    Date,

    /// <summary>A time of day or a duration.</summary>
    Time,

    /// <summary>A day and time without a zone.</summary>
    DateTime,

    /// <summary>A day and time in UTC.</summary>
    Timestamp,

    /// <summary>1901 to 2155, or 0.</summary>
    Year,

    /// <summary>Up to 64 bits, as a number.</summary>
    Bit,

    /// <summary>The number of an element, from 1; 0 is the empty value.</summary>
    Enum,

    /// <summary>One bit for each element; the lowest is the first.</summary>
    Set,

    /// <summary>A whole JSON document of MySQL, also after a partial update.</summary>
    Json,

    /// <summary>A partial update of a JSON document whose old value the log lacks.</summary>
    JsonChanges,
}
