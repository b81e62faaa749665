namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Why a log that a task has read may have lacked changes. The end of the cause does not bring them back, so
/// these stay in the position until a new copy. The names are stored.</summary>
[Flags]
internal enum LogGaps
{
    None = 0,

    /// <summary>An option of the server left out a table that is moved.</summary>
    Filtered = 1,

    /// <summary>A statement on another table may have reached one that is moved.</summary>
    Statements = 2,

    /// <summary>Of two servers, one had transactions that the other has not logged.</summary>
    Errant = 4,
}
