namespace ActorOrchestrator.MySql.Rows;

/// <summary>The undecoded rows of an event. A bitmap of columns is empty if the rows lack that image.</summary>
internal readonly record struct RowImages(
    ReadOnlyMemory<byte> BeforeColumns,
    ReadOnlyMemory<byte> AfterColumns,
    ReadOnlyMemory<byte> Data,
    bool IsCompressed,
    bool IsPartial,
    int BytesMax);
