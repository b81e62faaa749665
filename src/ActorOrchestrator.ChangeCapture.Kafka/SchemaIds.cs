using System.Net;
using System.Security.Cryptography;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Messages;
using Confluent.SchemaRegistry;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Gets the ids of Avro schemas from a registry, for the keys or the values of a feed. One call at a time.
/// </summary>
internal sealed class SchemaIds : IDisposable
{
    private const int NoSuchSubject = 40401;
    private const int NoSuchSchema = 40403;

    private readonly AvroSpec _spec;
    private readonly bool _isKey;
    private readonly CachedSchemaRegistryClient _registry;
    private readonly Dictionary<(AvroSchema, string Topic), int> _ids = [];

    public SchemaIds(AvroSpec spec, bool isKey)
    {
        (_spec, _isKey) = (spec, isKey);
        try
        {
            // The feed repeats a request itself, and says why it has to. The client counts its first try as a retry.
            _registry = new CachedSchemaRegistryClient(spec.Registry
                .SetItem(SchemaRegistryConfig.PropertyNames.SchemaRegistryMaxRetries, "1")
                .SetItem(SchemaRegistryConfig.PropertyNames.SchemaRegistryRetriesWaitMs, "1")
                .SetItem(SchemaRegistryConfig.PropertyNames.SchemaRegistryRequestTimeoutMs, "10000"));
        }
        catch (Exception wrong) when (wrong is ArgumentException or CryptographicException)
        {
            throw new SinkException(
                "The schema registry settings are invalid: basic.auth.user.info must be user:password, and "
                + "schema.registry.ssl.ca.location must be a PEM file.",
                isFinal: true, wrong);
        }
    }

    private string Side => _isKey ? "key" : "value";

    /// <summary>One for each side that has Avro.</summary>
    public static SchemaIds[] For(DebeziumSpec? spec) =>
    [
        .. spec?.Key is AvroSpec key ? [new SchemaIds(key, isKey: true)] : (SchemaIds[])[],
        .. spec?.Value is AvroSpec value ? [new SchemaIds(value, isKey: false)] : (SchemaIds[])[],
    ];

    /// <exception cref="SinkException">It does not answer, or refuses the login.</exception>
    public Task CheckAsync(CancellationToken cancel) => ExplainAsync(_registry.GetAllSubjectsAsync().WaitAsync(cancel));

    /// <summary>Writes the ids into the messages.</summary>
    /// <exception cref="SinkException">It does not answer, or refuses a schema.</exception>
    public async Task StampAsync(List<Parcel> parcels, CancellationToken cancel)
    {
        foreach (Parcel parcel in parcels)
        {
            Message message = parcel.Message;
            if ((_isKey ? message.KeyIs : message.ValueIs) is not AvroSchema schema)
            {
                continue;
            }

            if (!_ids.TryGetValue((schema, message.Topic), out int id))
            {
                id = await ExplainAsync(IdAsync(schema, parcel).WaitAsync(cancel)).ConfigureAwait(false);
                if (_ids.Count >= Limits.CachedTables)
                {
                    _ids.Clear();
                }

                _ids[(schema, message.Topic)] = id;
            }

            AvroConverter.SetId(_isKey ? message.Key! : message.ValueTail, id);
            if (_isKey)
            {
                parcel.KeyHash = Murmur2.Of(message.Key);
            }
        }
    }

    /// <returns>Null if the registry has no such schema.</returns>
    public async Task<string?> FindSchemaAsync(int id, CancellationToken cancel) =>
        (await ExplainAsync(FindAsync(_registry.GetSchemaAsync(id), cancel)).ConfigureAwait(false))?.SchemaString;

    /// <returns>0 if the schema would have to be registered.</returns>
    public Task<int> FindIdAsync(AvroSchema schema, string topic, CancellationToken cancel) => ExplainAsync(FindAsync(
        _registry.GetSchemaIdAsync(SubjectOf(schema, topic), new Schema(schema.Text, SchemaType.Avro)), cancel));

    public void Dispose() => _registry.Dispose();

    private static async Task<T?> FindAsync<T>(Task<T> request, CancellationToken cancel)
    {
        try
        {
            return await request.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (SchemaRegistryException none) when (none.Status is HttpStatusCode.NotFound)
        {
            return default;
        }
    }

    private string SubjectOf(AvroSchema schema, string topic) => (_spec.Subjects, schema.Name) switch
    {
        (SubjectStrategy.RecordName, { } record) => record,
        (SubjectStrategy.TopicRecordName, { } record) => $"{topic}-{record}",
        _ => $"{topic}-{Side}",
    };

    private async Task<int> IdAsync(AvroSchema schema, Parcel parcel)
    {
        string subject = SubjectOf(schema, parcel.Topic);
        var avro = new Schema(schema.Text, SchemaType.Avro);
        try
        {
            return await (_spec.Registers
                ? _registry.RegisterSchemaAsync(subject, avro)
                : _registry.GetSchemaIdAsync(subject, avro))
                .ConfigureAwait(false);
        }
        catch (SchemaRegistryException refusal) when (
            refusal.Status is HttpStatusCode.Conflict or HttpStatusCode.UnprocessableEntity
            || refusal.ErrorCode is NoSuchSubject or NoSuchSchema)
        {
            string differences = await DifferencesAsync(subject, schema).ConfigureAwait(false);
            string advice = refusal.Status is HttpStatusCode.Conflict
                ? "Make sure that the consumers can read it, and relax the subject's compatibility, "
                    + "or exclude the column."
                : "Register it, or correct the converter's settings.";
            throw new SinkException(
                $"The registry rejected the new schema of {parcel.Change.Table} for {subject}.{differences} "
                + $"{advice} Then resume the feed. The registry says: {refusal.Message}",
                isFinal: true, refusal);
        }
    }

    /// <returns>Sentences after a blank; nothing if the subject has no schema.</returns>
    private async Task<string> DifferencesAsync(string subject, AvroSchema schema)
    {
        try
        {
            RegisteredSchema latest = await _registry.GetLatestSchemaAsync(subject).ConfigureAwait(false);
            return latest.SchemaType is not SchemaType.Avro ? " The subject is not Avro." : string.Concat(
                AvroDifferences.Between(latest.SchemaString, schema.Text).Take(Limits.Notes).Select(one => $" {one}"));
        }
        catch (SchemaRegistryException none) when (none.ErrorCode is NoSuchSubject)
        {
            return "";
        }
    }

    private async Task<T> ExplainAsync<T>(Task<T> request)
    {
        try
        {
            return await request.ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is SchemaRegistryException or HttpRequestException
            or Newtonsoft.Json.JsonException or TaskCanceledException { InnerException: TimeoutException })
        {
            string login =
                failure is SchemaRegistryException { Status: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden }
                || failure is HttpRequestException { StatusCode: HttpStatusCode.Unauthorized }
                    ? $" Check {Side}.converter.basic.auth.user.info."
                    : "";
            throw new SinkException(
                $"A request to the schema registry {_spec.Registry["schema.registry.url"]} failed: "
                + $"{failure.Message.TrimEnd('.')}.{login}",
                innerException: failure);
        }
    }
}
