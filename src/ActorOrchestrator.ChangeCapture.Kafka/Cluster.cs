using ActorOrchestrator.ChangeCapture.Files;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Asks Kafka about its brokers and topics; a question never creates one. Calls throw
/// <see cref="SinkException"/>.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private readonly IAdminClient _admin;
    private readonly ClientLog _log;

    public Cluster(ClientOptions options)
    {
        _log = new ClientLog(options);
        _admin = ClientLog.Build(new AdminClientBuilder(options.ForAdmin)
            .SetErrorHandler((_, error) => _log.Take(error))
            .SetLogHandler((_, line) => _log.Take(line))
            .Build);
    }

    /// <summary>The brokers as they advertise themselves, and the topics that the login may see.</summary>
    public Task<Metadata> MetadataAsync() =>
        ExplainAsync(Blocking.RunAsync(() => _admin.GetMetadata(Limits.SlowSink)), CancellationToken.None);

    /// <returns>Null if it has none.</returns>
    public async Task<string?> IdAsync(CancellationToken cancel) => (await ExplainAsync(
        _admin.DescribeClusterAsync(new DescribeClusterOptions { RequestTimeout = Limits.SlowSink }), cancel)
        .ConfigureAwait(false)).ClusterId;

    /// <summary>One that is missing or denied has an error.</summary>
    public Task<List<TopicDescription>> DescribeAsync(IEnumerable<string> topics, CancellationToken cancel)
    {
        return ExplainAsync(AskAsync([.. topics]), cancel);

        async Task<List<TopicDescription>> AskAsync(string[] names)
        {
            try
            {
                var options =
                    new DescribeTopicsOptions { RequestTimeout = Limits.SlowSink, IncludeAuthorizedOperations = true };
                return names is []
                    ? []
                    : (await _admin.DescribeTopicsAsync(TopicCollection.OfTopicNames(names), options)
                        .ConfigureAwait(false)).TopicDescriptions;
            }
            catch (DescribeTopicsException some)
            {
                return some.Results.TopicDescriptions;
            }
        }
    }

    /// <summary>Those that are compacted, as far as the brokers tell: a feed does not need the right to ask.</summary>
    public async Task<string[]> CompactedAsync(IEnumerable<string> topics, CancellationToken cancel)
    {
        ConfigResource[] asked =
            [.. topics.Select(name => new ConfigResource { Type = ResourceType.Topic, Name = name })];
        try
        {
            List<DescribeConfigsResult> found = asked is [] ? [] : await _admin
                .DescribeConfigsAsync(asked, new DescribeConfigsOptions { RequestTimeout = Limits.SlowSink })
                .WaitAsync(cancel).ConfigureAwait(false);
            return
            [
                .. found.Where(topic => topic.Entries.GetValueOrDefault("cleanup.policy")?.Value
                    ?.Contains("compact", StringComparison.Ordinal) is true).Select(topic => topic.ConfigResource.Name),
            ];
        }
        catch (KafkaException)
        {
            return [];
        }
    }

    /// <param name="topics">Each with whether its messages have keys. One that exists by now is no failure.</param>
    /// <param name="how">From the file.</param>
    /// <param name="isTrial">Whether it only asks if they could be created.</param>
    /// <param name="cancel">Gives up.</param>
    public Task CreateAsync(
        IEnumerable<(string Name, bool HasKeys)> topics, NewTopics how, bool isTrial, CancellationToken cancel)
    {
        return ExplainAsync(AskAsync(), cancel);

        async Task<bool> AskAsync()
        {
            try
            {
                await _admin.CreateTopicsAsync(
                    topics.Select(topic => new TopicSpecification
                    {
                        Name = topic.Name,
                        NumPartitions = how.Partitions,
                        ReplicationFactor = how.Replicas,
                        Configs = how.AreCompacted && topic.HasKeys
                            ? new(StringComparer.Ordinal) { ["cleanup.policy"] = "compact" }
                            : null,
                    }),
                    new CreateTopicsOptions
                    {
                        ValidateOnly = isTrial,
                        RequestTimeout = Limits.Connect,
                        OperationTimeout = Limits.Connect / 2,
                    }).ConfigureAwait(false);
                return true;
            }
            catch (CreateTopicsException some)
            {
                return some.Results.Find(one => one.Error is { IsError: true, Code: not ErrorCode.TopicAlreadyExists })
                    is not { } refused
                    ? true
                    : throw new SinkException(
                        $"Kafka does not create the topic {refused.Topic}: {refused.Error.Reason.TrimEnd('.')}. "
                        + "Correct sink.create-topics, grant the login Create, or create the topic yourself.");
            }
        }
    }

    public ValueTask DisposeAsync() => new(Blocking.RunAsync(_admin.Dispose));

    private async Task<T> ExplainAsync<T>(Task<T> call, CancellationToken cancel)
    {
        try
        {
            return await call.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (KafkaException failure)
        {
            throw Refusals.Of(failure.Error, _log);
        }
    }
}
