using System.Runtime.Serialization;
using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Mapping;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>A change whose rows are mapped to your type. It round-trips through System.Text.Json.</summary>
/// <typeparam name="T">See <see cref="ChangeRow.To{T}"/>.</typeparam>
/// <param name="Kind">What happened.</param>
/// <param name="Before">The row before an update or delete; otherwise null.</param>
/// <param name="After">The row after an insert or update, or that of a snapshot; otherwise null.</param>
[GenericMessage(typeof(ChangeCodec<>), KeepsOrder = true)]
public sealed record Change<T>(
    ChangeKind Kind,
    [property: JsonConverter(typeof(EntityJson))] T? Before = null,
    [property: JsonConverter(typeof(EntityJson))] T? After = null)
    where T : class
{
    /// <summary>The row that has the key: <see cref="After"/>, or else <see cref="Before"/>.</summary>
    /// <exception cref="InvalidOperationException">The change is a DDL statement or a truncate.</exception>
    [JsonIgnore]
    [IgnoreDataMember]
    public T Row => After ?? Before ?? throw new InvalidOperationException($"This {Kind} of {Table} has no row.");

    /// <summary>The table, such as <c>shop.orders</c>.</summary>
    public string Table { get; init; } = "";

    /// <inheritdoc cref="Change.Ts"/>
    public long Ts { get; init; }

    /// <inheritdoc cref="Change.Number"/>
    public long Number { get; init; }

    /// <summary>What a feed has mapped it from, on its way into an inbox. Application code never gets such a one.
    /// </summary>
    internal Change? Source { get; init; }

    /// <summary>Creates the change that a sink would get, for a test without a database.</summary>
    /// <param name="table">Such as <c>shop.orders</c>. The default is <see cref="Table"/>, or else the type's
    /// <c>[Table]</c>, or else its name. The default schema is <c>test</c>.</param>
    /// <param name="key">The columns of the primary key. The default is the members with <c>[Key]</c>, or else
    /// <c>Id</c> or <c>{Type}Id</c>.</param>
    /// <exception cref="ArgumentException">The type has no member for a column of the key.</exception>
    /// <exception cref="InvalidOperationException">Rows cannot be mapped to the type.</exception>
    public Change ToUntyped(string? table = null, params string[] key)
    {
        ArgumentNullException.ThrowIfNull(key);
        var rows = new ObjectTable(typeof(T), table ?? Table, key);
        var origin = new ChangeOrigin(Ts, Timestamps.TimeOf(Ts)) { Connector = "mysql" };
        return new Change(Kind, rows.Table, rows.RowOf(Before), rows.RowOf(After), origin) { Number = Number };
    }

    /// <summary>Returns the kind, the table and both rows.</summary>
    public override string ToString() =>
        $"{Kind} {{ Table = {Table}, Ts = {Ts}, Number = {Number}, Before = {Before}, After = {After} }}";
}
