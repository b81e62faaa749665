using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Makes the file of a feed from the configuration of a Debezium connector. Pure.</summary>
/// <remarks>A setting that would change messages and is not supported stays in the file, which is refused until someone
/// has decided about it: left out, it could send what it was there to hide.</remarks>
internal sealed partial class ConnectorImport
{
    private const string Section = "debezium.";

    // The range of librdkafka's message.max.bytes.
    private const int MinMessageBytes = 1_000;
    private const int MaxMessageBytes = 1_000_000_000;

    private static readonly JsonSerializerOptions Quoting = new() { Encoder = OutputBuffer.Encoder };

    private readonly ConnectorSettings _settings;

    /// <param name="text">See <see cref="ConnectorSettings.Read"/>.</param>
    /// <param name="subject">The name of the file.</param>
    /// <param name="release">That of Debezium; null infers it.</param>
    /// <exception cref="FeedException">AO-CAP-8100: it is not the configuration of a connector.</exception>
    public ConnectorImport(string text, string subject, Version? release = null)
    {
        _settings = ConnectorSettings.Read(text, subject);
        ServerSettings.Translate(_settings);
        EquivalentSettings.Apply(_settings);
        release ??= DebeziumRelease.Infer(_settings);
        new DebeziumRelease(_settings, release).Apply();
        if (!_settings.Has("topic.prefix"))
        {
            string missing = release.Major < 2 ? "database.server.name" : "topic.prefix";
            throw FeedReader.Invalid(
                subject, [$"{missing} is missing, so this is not a connector of Debezium {release}."]);
        }

        string feed = FeedName();
        string head = $"name: {Quote(feed)}\nsource:\n{Source()}sink:\n{Sink()}debezium:\n";
        Sift();
        ILookup<string, string> faults = FaultsOf(head + Lines(null));

        // Nothing tells which settings of an unknown transform or converter are secrets.
        foreach (string field in faults.Select(one => one.Key)
            .Where(one => one.StartsWith(Section, StringComparison.Ordinal)))
        {
            string name = field[Section.Length..];
            string owner = name.Split('.') switch
            {
                ["transforms", var transform, "type"] => $"transforms.{transform}.",
                [_, "converter"] => $"{name}.",
                _ => "\0",
            };
            Drop(
                one => one.StartsWith(owner, StringComparison.Ordinal) && !one.Equals(name, StringComparison.Ordinal),
                $"with {name}");
        }

        File = head + Lines(faults);
        _settings.Notes.AddRange(
            faults.SelectMany(field => field.Select(what => $"{field.Key}: {what} The feed is invalid until then.")));
    }

    public string File { get; }

    /// <summary>What was not carried over as it was.</summary>
    public IEnumerable<Finding> Notes =>
        _settings.Notes.Select(note => new Finding("AO-CAP-8210", note) { IsWarning = true });

    [GeneratedRegex(
        @"password|passphrase|secret|token|jaas|user\.info|credential(?!s\.source)|keystore|api[._]?key|access[._]?key",
        RegexOptions.IgnoreCase, 10_000)]
    private static partial Regex SecretName { get; }

    [GeneratedRegex(@"(?<=://)[^/@\s]+@", RegexOptions.None, 10_000)]
    private static partial Regex Login { get; }

    private static string Quote(string text) => JsonSerializer.Serialize(text, Quoting);

    private static string AsFeedName(string name) => string.Concat(
        name.ToLowerInvariant().Select(one => char.IsAsciiLetterOrDigit(one) || one is '_' ? one : '-')
            .SkipWhile(one => one is '-').Take(FeedReader.NameChars));

    private static ILookup<string, string> FaultsOf(string file)
    {
        FeedJson tree = FeedDefinition.TreeOf(file, "The feed");
        var reading = new Reading { File = tree };
        _ = FeedReader.TryRead(tree.Root, reading);
        return reading.Faults.ToLookup(one => one.Field, one => one.What, StringComparer.Ordinal);
    }

    private string? Take(string name) => _settings.Take(name);

    private string FeedName()
    {
        string connector = Take("name") ?? "";
        string feed = new[] { connector, _settings["topic.prefix"], "feed" }.Select(AsFeedName)
            .First(name => name.Any(char.IsAsciiLetterOrDigit));
        if (!feed.Equals(connector, StringComparison.Ordinal))
        {
            _settings.Notes.Add(
                $"Wrote name: {feed}, since a feed needs a name of a-z, 0-9, - and _. Topics do not use it.");
        }

        return feed;
    }

    /// <summary>A value that Kafka Connect takes from a provider has to come from a variable here.</summary>
    private string Resolvable(string name, string value, string variable)
    {
        bool isSecret = SecretName.IsMatch(name);
        if (!isSecret && !value.Contains("${", StringComparison.Ordinal) && !Login.IsMatch(value))
        {
            return value;
        }

        _settings.Notes.Add($"{name} is not printed. Set {variable} where the feed runs.");
        return $"${{env:{variable}}}";
    }

    private string Source()
    {
        _settings.Default("database.hostname", "localhost", "since it is missing");
        _settings.Default("database.port", "3306", "the default of Debezium");
        _settings.Default("database.user", "debezium", "since it is missing");
        string host = $"{Take("database.hostname")}:{Take("database.port")}";
        var lines = new StringBuilder("  type: mysql\n")
            .Append("  hosts: ").AppendLine(Quote(Resolvable("database.hostname", host, "DB_HOSTS")))
            .Append("  user: ")
            .AppendLine(Quote(Resolvable("database.user", Take("database.user")!, "DB_USER")));
        if (Take("database.password") is { } password)
        {
            lines.Append("  password: ").AppendLine(Quote(Resolvable("database.password", password, "DB_PASSWORD")));
        }

        string? tls = Take("database.ssl.mode")?.ToLowerInvariant() switch
        {
            "disabled" or "disable" => "off",
            "required" or "trust" => "required",
            "verify_ca" or "verify-ca" => "verify-ca",
            "verify_identity" or "verify-full" => "verify",
            _ => null,
        };
        if (tls is null)
        {
            _settings.Notes.Add(
                "A feed has no equivalent of database.ssl.mode: preferred, Debezium's default. Beyond loopback, it "
                + "verifies the server's certificate. If it cannot, `ao feed check` prints the source.tls to write.");
        }

        // The connector's id would cut the connector off, so the feed derives one.
        _ = Take("database.server.id");
        return lines.Append(tls is null ? "" : $"  tls: {Quote(tls)}\n").ToString().ReplaceLineEndings("\n");
    }

    private string Sink()
    {
        string? type = Take($"{ServerSettings.Sink}type")?.ToLowerInvariant();
        switch (type)
        {
            case null:
                _settings.Notes.Add(
                    "The brokers, their credentials and the default converters are settings of the Kafka "
                    + "Connect worker. Copy them from its configuration; without a converter, the feed writes JSON "
                    + "with schemas.");
                return KafkaSink();
            case SinkSpec.Kafka:
                return KafkaSink();
            case SinkSpec.Http:
                return HttpSink();
            default:
                _settings.Notes.Add(
                    $"The sink {type} is not built in. Add it to your application, or choose another one.");
                return $"  type: {Quote(type)}\n";
        }
    }

    private string HttpSink()
    {
        const string Http = $"{ServerSettings.Sink}http.";
        _settings.Notes.Add(
            "Debezium Server posts one value in each request. A feed posts a JSON array of objects with topic, "
            + "key, value and headers, including tombstones: adapt the receiver.");

        // A query often holds a token.
        string url = Take($"{Http}url") is { } given && !given.Contains('?') ? given : "${}";
        _settings.Default($"{Http}timeout.ms", "60000", "the default of Debezium Server");
        string timeout = Take($"{Http}timeout.ms")!;
        string seconds = int.TryParse(timeout, CultureInfo.InvariantCulture, out int milliseconds)
            ? Math.Ceiling(milliseconds / 1000.0).ToString(CultureInfo.InvariantCulture)
            : Quote(timeout);
        return $"  type: http\n  url: {Quote(Resolvable("sink.url", url, "HOOK_URL"))}\n  timeout-seconds: {seconds}\n";
    }

    private string KafkaSink()
    {
        string brokers = Take("producer.override.bootstrap.servers")
            ?? Take("schema.history.internal.kafka.bootstrap.servers")
            ?? Take("database.history.kafka.bootstrap.servers") ?? "${}";
        string lines = $"  type: kafka\n  brokers: {Quote(Resolvable("sink.brokers", brokers, "KAFKA_BROKERS"))}\n";

        // Without it, the feed would fail at the first large row that the connector could send.
        const string RequestSize = "producer.override.max.request.size";
        if (int.TryParse(_settings[RequestSize], CultureInfo.InvariantCulture, out int bytes))
        {
            _ = Take(RequestSize);
            _settings.Notes.Add($"Renamed {RequestSize} to sink.message.max.bytes.");
            lines += $"  message.max.bytes: {Math.Clamp(bytes, MinMessageBytes, MaxMessageBytes)}\n";
        }

        const string Compression = "producer.override.compression.type";
        if (_settings[Compression] is "none" or "gzip" or "snappy" or "lz4" or "zstd")
        {
            _settings.Notes.Add($"Renamed {Compression} to sink.compression.type.");
            lines += $"  compression.type: {Take(Compression)}\n";
        }

        return lines + Creation();
    }

    private string Creation()
    {
        const string Default = "topic.creation.default.";
        if (_settings.Under(Default) is [])
        {
            return "";
        }

        List<string> fields = [];
        if (Take($"{Default}partitions") is { } partitions and not "-1")
        {
            fields.Add($"partitions: {Quote(partitions)}");
        }

        if (Take($"{Default}replication.factor") is { } replicas and not "-1")
        {
            fields.Add($"replicas: {Quote(replicas)}");
        }

        if (_settings.Is($"{Default}cleanup.policy", "compact"))
        {
            _ = Take($"{Default}cleanup.policy");
            fields.Add("compact: true");
        }

        return $"  create-topics: {{ {string.Join(", ", fields)} }}\n";
    }

    private void Drop(Func<string, bool> which, string why) => _settings.Drop(which, why);

    /// <summary>Leaves only the settings that may change messages, without their secrets.</summary>
    private void Sift()
    {
        Drop(
            name => name is "errors.tolerance" || name.EndsWith("failure.handling.mode", StringComparison.Ordinal),
            "since a feed stops at an error instead of skipping changes");
        Drop(OtherSettings.IsIdle, "since they do not apply to a feed");
        Drop(
            name => name.Split('.') is ["database" or "driver", ..] and not [_, "include" or "exclude", "list"],
            "since source has its own fields, such as ca, certificate and key in PEM");
        Drop(
            name => name.Split('.') is ["producer", ..],
            "since sink has its own fields, with librdkafka's option names");
        _settings.Drop(_settings.Under(ServerSettings.Sink), "since sink has its own fields");
        _settings.Drop(
            _settings.Under("topic.creation."),
            "since sink.create-topics cannot express them. Existing topics keep their configuration, but new ones get "
            + "the brokers' defaults unless you create them yourself");
        Drop(name => name is "heartbeat.action.query", "since a feed writes nothing to its source");
        foreach (string name in _settings.Names)
        {
            string value = _settings[name];

            // In a replacement, braces name a group.
            bool isPlain = name.EndsWith("replacement", StringComparison.Ordinal)
                || name.StartsWith("column.", StringComparison.Ordinal);
            string variable = string.Concat(
                name.Select(one => char.IsAsciiLetterOrDigit(one) ? char.ToUpperInvariant(one) : '_'));
            _settings[name] = isPlain ? value : Resolvable(name, value, variable);
        }
    }

    private string Lines(ILookup<string, string>? faults) => string.Concat(_settings.Names.Select(name =>
    {
        string value = _settings[name];
        string comments = string.Concat((faults?[Section + name] ?? []).Select(what => $"  # {Quote(what)[1..^1]}\n"));
        bool isPlain = name.All(one => char.IsAsciiLetterOrDigit(one) || one is '.' or '_');
        return $"{comments}  {(isPlain ? name : Quote(name))}: {Quote(value)}\n";
    }));
}
