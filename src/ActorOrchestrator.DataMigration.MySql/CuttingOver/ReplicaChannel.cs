using System.Globalization;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>A row of SHOW REPLICA STATUS, in the words of any release.</summary>
internal sealed class ReplicaChannel(Dictionary<string, string> row)
{
    public string Name => this["Connection_name"] + this["Channel_Name"];

    public string Host => this["Master_Host"];

    public int Port => (int)Number("Master_Port");

    /// <inheritdoc cref="Replication.Standstill"/>
    public string? Standstill => Replication.Of([row]).Standstill;

    /// <summary>The position in the primary's binlog up to which events have arrived.</summary>
    public BinlogPosition Received => new(this["Master_Log_File"], Number("Read_Master_Log_Pos"));

    private string this[string column] => row.GetValueOrDefault(column)
        ?? row.GetValueOrDefault(column.Replace("Master", "Source", StringComparison.Ordinal), "");

    /// <returns>Null if the account may not see them.</returns>
    public static async Task<List<ReplicaChannel>?> ReadAsync(ComparedServer server, CancellationToken stop) =>
        (await server.TryRecordsAsync(Replication.StatusSql(server.Profile), stop).ConfigureAwait(false))
        ?.ConvertAll(channel => new ReplicaChannel(channel));

    public bool IsFrom(ServerProfile primary) =>
        primary.Id == Number("Master_Server_Id") && primary["server_uuid"].Is(this["Master_UUID"]);

    /// <summary>Whether all transactions before a place in the primary's binlog are applied.</summary>
    /// <remarks>MariaDB's GTIDs prove nothing: the replica's own writes raise the same sequence numbers.</remarks>
    public bool HasApplied(BinlogCheckpoint place) =>
        new BinlogPosition(this["Relay_Master_Log_File"], Number("Exec_Master_Log_Pos")) >= place.Position
        || (place.Gtids is { Flavor: ServerFlavor.MySql } wanted
            && GtidSet.TryParse(ServerFlavor.MySql, this["Executed_Gtid_Set"], out GtidSet? executed)
            && executed.Contains(wanted));

    private long Number(string column) =>
        long.TryParse(this[column], CultureInfo.InvariantCulture, out long number) ? number : 0;
}
