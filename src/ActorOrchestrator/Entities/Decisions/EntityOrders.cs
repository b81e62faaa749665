using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>The commands that a partition handles itself, without the entity's actor. They go through the inbox, so
/// the partition stays the only writer of its entities. The reply says whether anything has changed.</summary>
internal static class EntityOrders
{
    public const string Delete = "ao:delete";

    /// <summary>A deletion that withdraws the commands before it.</summary>
    public const string Erase = "ao:erase";

    /// <summary>Its argument is the version in which the state is to be stored.</summary>
    public const string Rewrite = "ao:rewrite";

    /// <summary>Its body is a line of an import, which is only read. It fails if that cannot be stored.</summary>
    public const string CheckLine = "ao:check-line";

    /// <summary>The same, and the line's state is stored unless the entity has one.</summary>
    public const string ImportLine = "ao:import-line";

    /// <summary>The same, and the line's state is stored in any case.</summary>
    public const string ReplaceLine = "ao:replace-line";

    /// <summary>Sent only by the tool of release 0.6.0. Its body is a state, which is stored unless the entity has one.
    /// </summary>
    public const string Import = "ao:import";

    /// <summary>Sent only by the tool of release 0.6.0. Its body is a state, which is stored in any case.</summary>
    public const string Replace = "ao:replace";

    /// <summary>Its argument is the reminder's id, or <see cref="ByName"/>.</summary>
    public const string CancelReminder = "ao:cancel-reminder";

    /// <summary>Its argument is the key of a waiting command, a line break, and the reason for its caller.</summary>
    public const string Discard = "ao:discard";

    public const string RetryNow = "ao:retry-now";

    public static Envelope Of(string kind, string entity, string type, string argument = "")
    {
        JobAddress.RequireName(entity, "id of an entity");
        return new Envelope(EntityInboxKeys.AddressOf(kind), type, Encoding.UTF8.GetBytes(argument), Ask: 0)
        {
            Entity = entity,
            IsExempt = true,
        };
    }

    /// <summary>Whether it is about the waiting commands, and so must not wait behind them.</summary>
    public static bool Overtakes(StoredMessage entry) => entry.Header?.Type is Discard or RetryNow;

    public static bool Deletes(StoredMessage entry) => entry.Header?.Type is Delete or Erase;

    public static bool NeedsCodec(StoredMessage entry) =>
        entry.Header?.Type is Rewrite or CheckLine or ImportLine or ReplaceLine or Import or Replace;

    /// <summary>Takes the place of a reminder's id, which changes each time that the reminder sets itself again.
    /// </summary>
    public static string ByName(string reminder) => $"={reminder}";

    public static string ArgumentOf(StoredMessage order) => Encoding.UTF8.GetString(order.Body);
}
