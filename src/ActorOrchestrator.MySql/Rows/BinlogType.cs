namespace ActorOrchestrator.MySql.Rows;

/// <summary>How the log stores a column. The numbers are the protocol's.</summary>
public enum BinlogType
{
    /// <summary>TINYINT and BOOLEAN.</summary>
    TinyInt = 1,

    /// <summary>SMALLINT.</summary>
    SmallInt = 2,

    /// <summary>INT.</summary>
    Int = 3,

    /// <summary>FLOAT.</summary>
    Float = 4,

    /// <summary>DOUBLE.</summary>
    Double = 5,

    /// <summary>TIMESTAMP in the format before MySQL 5.6 and MariaDB 10.1.</summary>
    OldTimestamp = 7,

    /// <summary>BIGINT.</summary>
    BigInt = 8,

    /// <summary>MEDIUMINT.</summary>
    MediumInt = 9,

    /// <summary>DATE.</summary>
    Date = 10,

    /// <summary>TIME in the format before MySQL 5.6 and MariaDB 10.1.</summary>
    OldTime = 11,

    /// <summary>DATETIME in the format before MySQL 5.6 and MariaDB 10.1.</summary>
    OldDateTime = 12,

    /// <summary>YEAR.</summary>
    Year = 13,

    /// <summary>VARCHAR and VARBINARY.</summary>
    VarChar = 15,

    /// <summary>BIT.</summary>
    Bit = 16,

    /// <summary>TIMESTAMP.</summary>
    Timestamp = 17,

    /// <summary>DATETIME.</summary>
    DateTime = 18,

    /// <summary>TIME.</summary>
    Time = 19,

    /// <summary>MariaDB's COMPRESSED BLOB and TEXT.</summary>
    CompressedBlob = 140,

    /// <summary>MariaDB's COMPRESSED VARCHAR and VARBINARY.</summary>
    CompressedVarChar = 141,

    /// <summary>MySQL's VECTOR.</summary>
    Vector = 242,

    /// <summary>MySQL's JSON.</summary>
    Json = 245,

    /// <summary>DECIMAL.</summary>
    Decimal = 246,

    /// <summary>ENUM.</summary>
    Enum = 247,

    /// <summary>SET.</summary>
    Set = 248,

    /// <summary>BLOB and TEXT of all sizes, and MariaDB's JSON.</summary>
    Blob = 252,

    /// <summary>CHAR and BINARY, and MariaDB's UUID, INET4 and INET6.</summary>
    Char = 254,

    /// <summary>All spatial types.</summary>
    Geometry = 255,
}
