using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>The contents of a complete copy.</summary>
/// <param name="Id">Random, so that no load continues with another copy.</param>
/// <param name="Position">Where the log continues; empty if it cannot be followed.</param>
/// <param name="Note">How many transactions of the log need safe mode; empty for none.</param>
/// <param name="Tables">In the order of loading.</param>
internal sealed record CopyManifest(string Id, string Position, string Note, ImmutableArray<CopiedTable> Tables);

/// <summary>A table in a copy: its columns in the order of the values, and its chunks in the order of the key.
/// </summary>
internal sealed record CopiedTable(
    string Schema, string Name, string Definition, ImmutableArray<string> Columns, ImmutableArray<CopiedChunk> Chunks);

/// <summary>The result of one SELECT: blocks that follow each other in the file of a number.</summary>
internal sealed record CopiedChunk(int File, long Offset, long Bytes, long Rows);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.KebabCaseLower)]
[JsonSerializable(typeof(CopyManifest))]
internal sealed partial class CopyJson : JsonSerializerContext;
