using System.Text;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources;
using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Sends a batch, and waits until the brokers have all of it. Any failure ends the producer, and the next
/// attempt sends the whole batch with a new one, so the order of a key holds.</summary>
internal sealed class KafkaSink(SinkContext context) : ICheckedSink
{
    private const int KeyCharsShown = 100;

    private readonly MessageWriter _messages = new(context.Spec);
    private readonly bool _cutsToKey = context.Options["too-large"] is "key-only";
    private Producer? _producer;

    public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        try
        {
            await Task.Run(() => Send(batch.Span).WaitAsync(cancel), cancel).ConfigureAwait(false);
        }
        catch (KafkaException failure)
        {
            SinkException refusal = Explain(failure.Error, _producer?.LastError);
            await CloseAsync().ConfigureAwait(false);
            throw refusal;
        }
        catch
        {
            await CloseAsync().ConfigureAwait(false);
            throw;
        }
    }

    public async Task CheckAsync(CancellationToken cancel)
    {
        try
        {
            await Task.Run(() => (_producer ??= new(context)).Ping(Limits.SlowSink), cancel).ConfigureAwait(false);
        }
        catch (KafkaException failure)
        {
            throw Explain(failure.Error, _producer?.LastError);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await CloseAsync().ConfigureAwait(false);
        _messages.Dispose();
    }

    private static SinkException Explain(Error error, string? connection) => error.Code switch
    {
        ErrorCode.MsgSizeTooLarge or ErrorCode.RecordListTooLarge => new SinkException(
            "A broker refuses a message as too large. Raise max.message.bytes of the topic, or set its value as "
            + "sink.message.max.bytes.",
            isFinal: true)
        { IsTooLarge = true },
        ErrorCode.TopicException or ErrorCode.InvalidRecord or ErrorCode.UnsupportedForMessageFormat =>
            new SinkException($"Kafka refuses a message: {error.Reason}.", isFinal: true),
        _ => new SinkException($"Kafka is not accepting messages: {error.Reason}. {connection}".TrimEnd()),
    };

    /// <summary>The same change with only the columns of its key.</summary>
    private static Change KeyOnly(Change change)
    {
        ChangeTable old = change.Table;
        var table = new ChangeTable(
            old.Schema, old.Name, [.. old.Key.Select(at => old.Columns[at])], [.. Enumerable.Range(0, old.Key.Length)]);
        ChangeRow? Cut(ChangeRow? row) => row is null ? null : new ChangeRow(table, [.. old.Key.Select(at => row[at])]);
        return change with { Table = table, Before = Cut(change.Before), After = Cut(change.After) };
    }

    private Task CloseAsync() =>
        Interlocked.Exchange(ref _producer, null) is { } producer ? Task.Run(producer.Dispose) : Task.CompletedTask;

    private Task Send(ReadOnlySpan<Change> batch)
    {
        Producer producer = _producer ??= new Producer(context);
        DateTimeOffset now = context.Time.GetUtcNow();
        var receipts = new Receipts();
        foreach (Change change in batch)
        {
            context.RequireSession();
            if (!_messages.Sends(change))
            {
                continue;
            }

            Message message = _messages.MessageOf(change, now);
            if (!receipts.TrySend(producer, message) && !(_cutsToKey && !change.Table.Key.IsEmpty
                && receipts.TrySend(producer, Marked(_messages.MessageOf(KeyOnly(change), now)))))
            {
                throw TooLarge(message, SourceAdvice.Skip(context.Feed, change.Origin));
            }

            if (change.Kind is ChangeKind.Delete && _messages.HasTombstones && message.Key is not null)
            {
                receipts.TrySend(producer, message with { Value = null });
            }
        }

        return receipts.End();

        static Message Marked(Message message) => message with { Headers = message.Headers.Add(("too-large", "true")) };
    }

    private static SinkException TooLarge(Message message, string skip) => new(
        $"The message for {message.Topic} with the key "
        + $"{string.Concat(Encoding.UTF8.GetString(message.Key ?? []).EnumerateRunes().Take(KeyCharsShown))} has "
        + $"{message.Value?.Length} bytes. Raise sink.message.max.bytes and the topic's max.message.bytes, or write "
        + $"sink.too-large: key-only.{skip}",
        isFinal: true)
    { IsTooLarge = true };

    /// <summary>Counts the messages of a batch that are on their way.</summary>
    private sealed class Receipts
    {
        private readonly TaskCompletionSource _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly Action<DeliveryReport<byte[]?, byte[]?>> _delivered;
        private int _open = 1;

        public Receipts() => _delivered = report =>
            _ = report.Error.IsError ? _done.TrySetException(new KafkaException(report.Error)) : End().IsCompleted;

        /// <returns>False if it is too large for the producer.</returns>
        public bool TrySend(Producer producer, in Message message)
        {
            Interlocked.Increment(ref _open);
            try
            {
                producer.Send(message, _delivered);
                return true;
            }
            catch (KafkaException refused) when (refused.Error.Code is ErrorCode.MsgSizeTooLarge)
            {
                Interlocked.Decrement(ref _open);
                return false;
            }
        }

        /// <summary>Counts one as done; the batch itself is the first that is open.</summary>
        public Task End()
        {
            _ = Interlocked.Decrement(ref _open) is 0 && _done.TrySetResult();
            return _done.Task;
        }
    }
}
