namespace ActorOrchestrator.MySql;

/// <summary>The two families of servers. They differ in GTIDs, logins and some events.</summary>
public enum ServerFlavor
{
    /// <summary>MySQL and servers derived from it.</summary>
    MySql,

    /// <summary>MariaDB.</summary>
    MariaDb,
}

/// <summary>What a server says about itself.</summary>
/// <param name="Flavor">Its family.</param>
/// <param name="Version">Its version, such as 10.11.19.</param>
/// <param name="ServerId">Its <c>server_id</c>.</param>
/// <param name="HasGtids">Whether reading can start at a GTID set: MariaDB, or <c>gtid_mode = ON</c>.</param>
public sealed record ServerInfo(ServerFlavor Flavor, Version Version, uint ServerId, bool HasGtids);
