using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>What the sources of a merge have published, as one of them sees it. Immutable.</summary>
internal sealed class OtherSources
{
    private readonly Func<IEnumerable<SubtaskConfig>> _configs = () => [];
    private readonly Func<IEnumerable<(ShardTableId Id, ShardTableRecord Record)>> _tables = () => [];
    private readonly Func<Dictionary<TableName, SettledShards>> _settled = () => [];
    private readonly string _own = "";

    /// <summary>A worker makes one in each tick, so the larger families of keys are read only on demand.</summary>
    public OtherSources(DmKeys keys, Snapshot snapshot, SubtaskId own)
    {
        _own = own.Source;
        _configs = () => snapshot.All(keys.Subtasks)
            .Where(one => one.Key.Task.Is(own.Task) && one.Key != own).Select(one => one.Value);
        _tables = () => snapshot.Entries(keys.ShardTables, own.Task).Select(one => (one.Key, one.Value.Value));
        _settled = () => SettledShards.Of(keys, snapshot, own.Task);
        Markers = snapshot.Entries(keys.ShardSources, own.Task).Where(one => !one.Key.Source.Is(own.Source))
            .ToDictionary(one => one.Key.Source, one => one.Value.Value, StringComparer.Ordinal);
    }

    private OtherSources()
    {
    }

    public static OtherSources None { get; } = new();

    /// <summary>By source.</summary>
    public IReadOnlyDictionary<string, ShardSourceRecord> Markers { get; } =
        ImmutableDictionary<string, ShardSourceRecord>.Empty;

    public IEnumerable<string> Ids => _configs().Select(config => config.Source);

    /// <summary>Whether all have published their tables.</summary>
    public bool AreRegistered => Ids.All(Markers.ContainsKey);

    /// <summary>By merged table, with those of this source.</summary>
    public ILookup<TableName, ColumnConversion> Conversions => field ??= _tables()
        .SelectMany(shard => shard.Record.Conversions ?? [], (shard, conversion) => (shard.Record.Target, conversion))
        .ToLookup(one => one.Target, one => one.conversion);

    /// <summary>By merged table, with those of this source.</summary>
    public IReadOnlyDictionary<TableName, SettledShards> Settled => field ??= _settled();

    /// <summary>The definitions of the shards that write to a merged table, with those of this source.</summary>
    public IEnumerable<TableSchema> MembersOf(TableName target) => _tables().Select(shard => shard.Record)
        .Where(shard => shard.Target == target && !shard.IsOutside)
        .Select(shard => shard.Schema).Distinct(StringComparer.Ordinal).Select(sql => TableSchema.Parse(sql));

    public IEnumerable<(SubtaskConfig Config, TableName Table)> ShardsOf(TableName target) =>
        _tables().Where(shard => shard.Record.Target == target && !shard.Id.Source.Is(_own)).Join(
            _configs(),
            shard => shard.Id.Source,
            config => config.Source,
            (shard, config) => (config, new TableName(shard.Id.Schema, shard.Id.Table)),
            StringComparer.Ordinal);
}
