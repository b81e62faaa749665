using System.IO.Hashing;
using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>The messages of a feed with the settings of a connector. As in Kafka Connect, a change becomes records,
/// which pass the transforms and then the converters.</summary>
internal sealed class ConnectWriter : MessageWriter
{
    private static readonly ImmutableArray<Cell> Ops =
        [.. Enum.GetValues<ChangeKind>().Select(kind => Cell.Of(DebeziumJson.OpOf(kind)))];

    private static readonly ImmutableArray<Cell> Places =
        [.. ((string[])["true", "first", "first_in_data_collection", "last_in_data_collection", "last"])
            .Select(Cell.Of)];

    private readonly DebeziumSpec _settings;
    private readonly Cell _prefix;
    private readonly Converter _key;
    private readonly Converter _value;
    private readonly Converter _header;
    private readonly Transform[] _transforms;
    private readonly SourceStruct _source;
    private readonly CellArrays _arrays = new();
    private readonly TableCache<string, string> _topics = new(TopicName.Allowed);

    // JsonConverter writes the default in place of the null that Debezium has for a change of the log.
    private readonly Cell _noSnapshot;
    private Run? _run;

    public ConnectWriter(FeedSpec spec, DebeziumSpec settings)
        : base(spec)
    {
        (_settings, _prefix) = (settings, Cell.Of(settings.Prefix));
        (_key, _value) = (settings.Key.Create(Buffer), settings.Value.Create(Buffer));
        _header = settings.Header?.Create(Buffer) ?? new HeaderConverter(Buffer);
        _transforms = [.. settings.Transforms.Select(step => step.Create())];
        _source = new SourceStruct(_prefix);
        _noSnapshot = settings.Value.FillsDefaults ? Cell.Of("false") : default;
    }

    protected override void Make(Change change, DateTimeOffset now, List<Message> messages) =>
        Emit(change, now, new Target(messages, null));

    /// <summary>JSON goes straight into the lines, without an array for each message.</summary>
    protected override void Write(Change change, DateTimeOffset now, OutputBuffer lines)
    {
        if (_key is JsonConverter && _value is JsonConverter)
        {
            Emit(change, now, new Target(null, lines));
        }
        else
        {
            base.Write(change, now, lines);
        }
    }

    private void Emit(Change change, DateTimeOffset now, Target target)
    {
        ConnectRecord record = change.Detail switch
        {
            Signal.Heartbeat => HeartbeatOf(now),
            Signal mark => MarkOf(change, mark as Signal.End),
            SchemaChange detail => SchemaChangeOf(change, detail, RunOf(change, now), now),
            _ => EnvelopeOf(change, RunOf(change, now), now),
        };
        try
        {
            Add(record, change, target);
            if (change.Kind is ChangeKind.Delete && _settings.HasTombstones)
            {
                Add(record with { Value = default, IsEnvelope = false }, change, target);
            }
        }
        catch (FeedException unfit)
        {
            throw new FeedException(
                unfit.Code, unfit.Reason + SourceAdvice.Skip(Spec.Name, change.Origin), cause: unfit);
        }
        finally
        {
            _arrays.ReturnAll();
        }
    }

    private static long MicrosecondsOf(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    private Run RunOf(Change change, DateTimeOffset now) =>
        _run is { } run && run.Connector.Equals(change.Origin.Connector, StringComparison.Ordinal)
        ? run
        : _run = new Run(Spec, _settings, change.Origin.Connector, now);

    private ConnectRecord EnvelopeOf(Change change, Run run, DateTimeOffset now)
    {
        ConnectTable table = run.Tables[change.Table];
        var detail = change.Detail as RowDetail;
        Cell block = detail is { TotalOrder: > 0 }
            ? Cell.List(_source.TransactionOf(change), Cell.Of(detail.TotalOrder), Cell.Of(detail.TableOrder))
            : default;
        Cell place = change.Kind is ChangeKind.Snapshot ? Places[(int)(detail?.Place ?? default)] : _noSnapshot;
        long microseconds = MicrosecondsOf(now);
        Cell[] value = _arrays.Take(table.Envelope.Fields.Length);
        value[Envelopes.Before] = table.ValueOf(change.Before, _arrays);
        value[Envelopes.After] = table.ValueOf(change.After, _arrays);
        value[Envelopes.Source] = _source.Of(change, run.ConnectorName, place, table.Schema, table.Name);
        value[Envelopes.Transaction] = block;
        value[Envelopes.Op] = Ops[(int)change.Kind];
        value[^3] = Cell.Of(microseconds / 1000);
        value[^2] = Cell.Of(microseconds);
        value[^1] = Cell.Of(microseconds * 1000);
        ImmutableArray<(string, Datum)> headers = run.Headers;
        if (detail?.Partner is { } partner)
        {
            string name = change.Kind is ChangeKind.Delete ? "__debezium.newkey" : "__debezium.oldkey";
            headers = headers.Add((name, table.KeyOf(partner, _arrays)));
        }

        Datum key = table.KeyOf(change.Row, _arrays);
        return new(table.Topic, key, new(table.Envelope, Cell.List(value)), headers) { IsEnvelope = true };
    }

    private ConnectRecord SchemaChangeOf(Change change, SchemaChange detail, Run run, DateTimeOffset now)
    {
        string? tables = detail.Kind switch
        {
            SchemaChangeKind.Database => null,
            SchemaChangeKind.CreateIndex or SchemaChangeKind.DropIndex => "",
            _ => detail.Tables,
        };
        Cell place = detail.IsOfSnapshot ? Places[0] : _noSnapshot;
        Cell source = _source.Of(change, run.ConnectorName, place, Cell.Of(change.Table.Schema), Cell.Of(tables));
        return new(
            _settings.Prefix, run.SchemaChanges.KeyOf(change), run.SchemaChanges.Of(change, detail, source, now),
            run.Headers)
        {
            Partition = 0,
        };
    }

    private ConnectRecord HeartbeatOf(DateTimeOffset now) => new(
        _settings.HeartbeatTopic, new(Envelopes.HeartbeatKey, Cell.List(_prefix)),
        new(Envelopes.HeartbeatValue, Cell.List(Cell.Of(now.ToUnixTimeMilliseconds()))), [])
    {
        Partition = 0,
    };

    private ConnectRecord MarkOf(Change change, Signal.End? end)
    {
        Cell id = _source.TransactionOf(change);
        Cell counts = end is null ? default : Cell.List(
            [.. end.Counts.Select(one =>
                Cell.List(Cell.Of($"{one.Table.Schema}.{one.Table.Table}"), Cell.Of(one.Changes)))]);
        var value = Cell.List(
            Cell.Of(end is null ? "BEGIN" : "END"), id, Cell.Of(end?.Counts.Sum(one => one.Changes)), counts,
            Cell.Of(change.Origin.Time.ToUnixTimeMilliseconds()));
        return new(
            _settings.TransactionTopic!, new(Envelopes.TransactionKey, Cell.List(id)),
            new(Envelopes.TransactionValue, value), []);
    }

    private void Add(in ConnectRecord record, Change change, Target target)
    {
        if (_transforms is [])
        {
            Encode(record, record.Topic, change, target);
        }
        else
        {
            Transform(record, change, target);
        }
    }

    private void Transform(ConnectRecord record, Change change, Target target)
    {
        for (int at = 0; at < _transforms.Length; at++)
        {
            if (_settings.Transforms[at].Predicate?.Holds(record) is false)
            {
                continue;
            }

            if (_transforms[at](record, change) is not { } result)
            {
                return;
            }

            record = result;
        }

        Encode(record, _topics[record.Topic], change, target);
    }

    private void Encode(in ConnectRecord record, string topic, Change change, Target target)
    {
        if (target.Lines is { } lines)
        {
            lines.Write(LineStart(topic));
            ((JsonConverter)_key).Write(lines, record.Key);
            lines.Write(",\"value\":"u8);
            ((JsonConverter)_value).Write(lines, record.Value);
            lines.Write(LineEnd(HeadersOf(record, change)));
            return;
        }

        Converted key = _key.Convert(record.Key, change);
        Converted value = _value.Convert(record.Value, change);
        target.Messages!.Add(new Message(topic, key.Join(), value.Tail, HeadersOf(record, change))
        {
            ValueHead = value.Head ?? [],
            KeyIs = key.Is,
            ValueIs = value.Is,
            Partition = record.Partition,
            Time = record.Time,
        });
    }

    /// <summary>The context headers come first, and are converted only once.</summary>
    private ImmutableArray<(string, string?)> HeadersOf(in ConnectRecord record, Change change)
    {
        if (change.IsSignal)
        {
            return Convert(record.Headers.AsSpan(), change);
        }

        ImmutableArray<(string, string?)> context = _run!.HeaderTexts ??= Convert(_run.Headers.AsSpan(), change);
        return record.Headers.Length == context.Length
            ? context
            : context.AddRange(Convert(record.Headers.AsSpan()[context.Length..], change));
    }

    private ImmutableArray<(string, string?)> Convert(ReadOnlySpan<(string, Datum)> headers, Change change)
    {
        List<(string, string?)> texts = new(headers.Length);
        foreach ((string name, Datum value) in headers)
        {
            byte[]? bytes = _header.Convert(value, change).Join();
            texts.Add((name, bytes is null ? null : Encoding.UTF8.GetString(bytes)));
        }

        return [.. texts];
    }

    /// <summary>Exactly one of the two takes the output.</summary>
    private readonly record struct Target(List<Message>? Messages, OutputBuffer? Lines);

    /// <summary>What depends on the kind of the server.</summary>
    private sealed class Run(FeedSpec spec, DebeziumSpec settings, string connector, DateTimeOffset began)
    {
        public string Connector => connector;

        public Cell ConnectorName { get; } = Cell.Of(connector);

        public TableCache<ChangeTable, ConnectTable> Tables { get; } =
            new(table => new ConnectTable(table, TopicName.Of(spec, table.Id), settings, connector));

        public SchemaChangeValue SchemaChanges { get; } = new(connector);

        public ImmutableArray<(string, Datum)> Headers { get; } = !settings.HasContextHeaders ? [] :
        [
            Context("connectorLogicalName", settings.Prefix), Context("taskId", "0"),
            Context("connectorName", connector),
            Context("runId", $"{new Guid(XxHash128.Hash(Encoding.UTF8.GetBytes($"{spec.Name} {began:O}")))}"),
        ];

        public ImmutableArray<(string, string?)>? HeaderTexts { get; set; }

        private static (string, Datum) Context(string name, string value) =>
            ($"__debezium.context.{name}", new(ConnectSchema.String, Cell.Of(value)));
    }
}
