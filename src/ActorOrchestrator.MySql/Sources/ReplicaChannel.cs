using System.Globalization;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>A row of SHOW REPLICA STATUS, in the words of any release.</summary>
internal sealed class ReplicaChannel(Dictionary<string, string> row)
{
    private const int LagSeconds = 60;

    public string Name => this["Connection_name"] + this["Channel_Name"];

    public string Host => this["Master_Host"];

    public int Port => (int)Number("Master_Port");

    /// <summary>Whether it applies what it gets, or waits for its primary to return.</summary>
    public bool IsStarted => this["Slave_SQL_Running"] is "Yes" && this["Slave_IO_Running"] is not "No";

    /// <inheritdoc cref="Replication.Lags"/>
    public bool Lags => Number("SQL_Delay") > 0 || Number("Seconds_Behind_Master") >= LagSeconds;

    /// <summary>Why nothing arrives; null if it runs. The texts of errors are left out: they can quote rows.</summary>
    public string? Standstill => (this["Slave_IO_Running"], this["Slave_SQL_Running"]) switch
    {
        ("Yes", "Yes") => null,
        (_, "No") when this["Last_SQL_Errno"] is not "0" and var error => $"it has stopped at error {error}",
        ("No", _) when this["Last_IO_Errno"] is not "0" and var error =>
            $"its source has refused it with error {error}",
        ("No", _) or (_, "No") => "it is stopped",
        _ => "it cannot reach its source",
    };

    public ReplicationFilter Filter => new(name => this[name]);

    /// <summary>The position in the primary's binlog up to which events have arrived.</summary>
    public BinlogPosition Received => new(this["Master_Log_File"], Number("Read_Master_Log_Pos"));

    private string this[string column] => row.GetValueOrDefault(column)
        ?? row.GetValueOrDefault(column.Replace("Master", "Source", StringComparison.Ordinal))
        ?? row.GetValueOrDefault(column.Replace("Slave", "Replica", StringComparison.Ordinal), "");

    public bool IsFrom(ServerProfile primary) =>
        primary.Id == Number("Master_Server_Id")
        && primary["server_uuid"].Equals(this["Master_UUID"], StringComparison.Ordinal);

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
