using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads <c>sink:</c>. Pure.</summary>
internal static class SinkReader
{
    private const string SecretMark = "whsec_";

    /// <summary>Kafka's client sends this file to the token endpoint that the feed names.</summary>
    private const string AssertionFile = "sasl.oauthbearer.assertion.file";

    private static readonly Uri Unresolved = new("https://unresolved.invalid");

    /// <summary>Parts of the names of options and headers whose values are secrets.</summary>
    private static readonly ImmutableArray<string> SecretWords =
        ["password", "secret", "authorization", "cookie", "api-key", "apikey", "-token", "key.pem"];

    /// <summary>The same for Kafka's clients, Java's too, whose settings people paste.</summary>
    private static readonly ImmutableArray<string> KafkaSecretWords =
        ["passphrase", "oauthbearer.config", "user.info", "keystore.key"];

    /// <summary>Order and durability depend on the first ones; the last ones would run programs on a capture.</summary>
    private static readonly ImmutableArray<string> FixedForKafka =
    [
        "bootstrap.servers", "metadata.broker.list", "acks", "request.required.acks", "enable.idempotence",
        "enable.gapless.guarantee", "test.mock.num.brokers", "delivery.report.only.error",
        "dotnet.producer.enable.delivery.reports", "dotnet.producer.enable.background.poll", "plugin.library.paths",
        "sasl.kerberos.kinit.cmd", "ssl.engine.location", "ssl.providers",
    ];

    public static SinkSpec? Read(Fields? fields, MessageFormat format)
    {
        if (fields?.Require("type", "file").Word("type").ToLowerInvariant() is not { Length: > 0 } type)
        {
            return null;
        }

        Dictionary<string, string> options = new(StringComparer.Ordinal);
        HookSpec? hook = type is SinkSpec.Http ? ReadHook(fields) : null;
        if (type is SinkSpec.File)
        {
            options["folder"] = fields.Require("folder", "out").FilePath("folder") ?? "";
            options["readers"] = fields.Choice("readers", "default", "group");
        }

        long window = type is SinkSpec.Kafka ? fields.Number("window-bytes", Limits.WindowBytes, 64 << 10, 1 << 30) : 0;
        NewTopics? topics = type is SinkSpec.Kafka ? ReadKafka(fields, format, options) : null;
        ImmutableDictionary<string, string> others = type is SinkSpec.File or SinkSpec.Http ? [] : Others(fields);
        string? refusal = type switch
        {
            SinkSpec.Http => PlaintextRefusal(hook!.Url, fields),
            SinkSpec.Kafka => PlaintextRefusal(options["brokers"], fields),
            _ => null,
        };
        fields.End();
        return new SinkSpec
        {
            Type = type,
            Options = others.AddRange(options),
            Hook = hook,
            TlsRefusal = refusal is null ? null : new Finding(Finding.TlsRefusedCode, refusal),
            NewTopics = topics,
            WindowBytes = window,
        };
    }

    private static string? PlaintextRefusal(Uri url, Fields fields)
    {
        bool isAccepted = fields.Choice("tls", TlsPolicy.Verify, TlsPolicy.Off) is TlsPolicy.Off;
        return isAccepted || url.Scheme is "https" || TlsPolicy.IsLoopback(url.IdnHost)
            ? null
            : "The webhook is not on loopback, and its URL begins with http://. Use https://. To accept that changes "
                + "cross the network in plaintext, write `tls: off` in sink.";
    }

    private static string? PlaintextRefusal(string brokers, Fields fields)
    {
        bool isLoopback = brokers.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries).All(IsLoopbackBroker);
        return isLoopback || fields.Peek("security.protocol") is not ""
            ? null
            : "The brokers are not on loopback, and Kafka's client uses no TLS by default. Write "
                + "`security.protocol: ssl` or `sasl_ssl` in sink. To accept that changes cross the network in "
                + "plaintext, write `security.protocol: plaintext`.";
    }

    /// <summary>A broker may be written with its protocol, as in <c>PLAINTEXT://localhost:9092</c>.</summary>
    private static bool IsLoopbackBroker(string broker) =>
        Uri.TryCreate($"tcp://{broker.Split("://")[^1]}", UriKind.Absolute, out Uri? address)
        && TlsPolicy.IsLoopback(address.IdnHost);

    private static ImmutableDictionary<string, string> Others(Fields fields, bool areHeaders = false)
    {
        Dictionary<string, string> values = new(StringComparer.Ordinal);
        foreach (string name in fields.Others)
        {
            if (SecretWords.Any(word => name.Contains(word, StringComparison.OrdinalIgnoreCase))
                || (areHeaders && fields.IsOfFile && !HookHeaders.IsHarmless(name, fields.Peek(name))))
            {
                fields.Secret(name);
            }

            values[name] = fields.Text(name);
        }

        return values.ToImmutableDictionary(StringComparer.Ordinal);
    }

    private static NewTopics? ReadKafka(Fields fields, MessageFormat format, Dictionary<string, string> options)
    {
        options["brokers"] = fields.Require("brokers", "k1:9092").ParsedList("brokers", "", text => text);
        options["too-large"] = fields.Choice("too-large", "fail", "key-only");
        if (options["too-large"] is "key-only" && format is MessageFormat.Outbox)
        {
            fields.Wrong("too-large", "An outbox event needs its payload. Remove the field.");
        }

        Fields? topics = fields.Child("create-topics");
        foreach (string name in fields.Others)
        {
            if (ObjectionTo(name.Replace("topic.", "", StringComparison.Ordinal), fields.Peek(name), fields) is { } why)
            {
                fields.Wrong(name, why);
            }
            else if (fields.IsOfFile
                && KafkaSecretWords.Any(word => name.Contains(word, StringComparison.OrdinalIgnoreCase)))
            {
                fields.Secret(name);
            }
            else if (name is AssertionFile)
            {
                options[name] = fields.SentFilePath(name);
            }
        }

        NewTopics? created = topics is null ? null : new NewTopics(
            (int)topics.Number("partitions", -1, 1, 100_000), (short)topics.Number("replicas", -1, 1, short.MaxValue),
            topics.Flag("compact"));
        topics?.End();
        return created;
    }

    private static string? ObjectionTo(string option, string value, Fields fields) => option switch
    {
        _ when FixedForKafka.Contains(option, StringComparer.Ordinal) => "A feed cannot change this option. Remove it.",
        "message.timeout.ms" or "delivery.timeout.ms" when fields.Peek("transactional.id") is "" =>
            "The feed's own timeout keeps a stalled capture from sending late. Remove it, or set transactional.id.",
        "partitioner" when value.Equals("random", StringComparison.OrdinalIgnoreCase)
            || (fields.IsOfFile && SecretReferences.AreIn(value)) =>
            "A key must stay in one partition, on every capture. Write murmur2, consistent or fnv1a, or remove it.",
        "transactional.id" when SecretReferences.AreIn(value) =>
            "Fencing needs the same id on every capture. Write a literal id, not a reference.",
        _ when option.Contains("jaas", StringComparison.OrdinalIgnoreCase) =>
            "Only Java's clients read it. Write sasl.username, and sasl.password: ${env:NAME}.",
        _ => null,
    };

    private static HookSpec ReadHook(Fields fields)
    {
        ImmutableDictionary<string, string> headers =
            fields.Child("headers") is { } named ? Others(named, areHeaders: true) : [];
        using var probe = new HttpRequestMessage();
        foreach ((string name, string value) in headers)
        {
            if (!probe.Headers.TryAddWithoutValidation(name, value) || value.Any(one => one is < ' ' or > '~')
                || name.StartsWith("webhook-", StringComparison.OrdinalIgnoreCase))
            {
                fields.Wrong("headers", $"{name} cannot be set, or its value is not one line of ASCII.");
            }
        }

        Uri url = fields.Require("url", "https://example.com/hook").Parsed("url", Unresolved, UrlOf);
        byte[]?[] secrets = [SecretOf(fields, "secret"), SecretOf(fields, "old-secret")];
        if (fields.Has("old-secret"))
        {
            fields.Require("secret", "${env:NEW_SECRET}");
        }

        return new HookSpec
        {
            Url = url,
            Secrets = [.. secrets.OfType<byte[]>()],
            Headers = headers,
            Connections = (int)fields.Number("connections", 1, 1, 64),
            ChangesMax = (int)fields.Number("max-changes", 100, 1, Limits.BatchChanges),
            BytesMax = (int)fields.Number("max-bytes", 1 << 20, 1, 64 << 20),
            Timeout = TimeSpan.FromSeconds(fields.Number("timeout-seconds", 30, 1, 600)),
        };
    }

    private static Uri UrlOf(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? url) && url is { Scheme: "http" or "https", UserInfo: "" }
            ? url
            : throw new FormatException("It must begin with http:// or https://. Put credentials in headers.");

    private static byte[]? SecretOf(Fields fields, string name) =>
        fields.TakeNamedSecret(name).Secret(name).Parsed<byte[]?>(name, null, SecretOf);

    private static byte[] SecretOf(string text)
    {
        byte[] bytes = new byte[text.Length];
        return Convert.TryFromBase64String(
            text.StartsWith(SecretMark, StringComparison.Ordinal) ? text[SecretMark.Length..] : text, bytes,
            out int length) && length is >= 24 and <= 64
            ? bytes[..length]
            : throw new FormatException(
                "It must be 24 to 64 bytes in base64, such as the output of: openssl rand -base64 32");
    }
}
