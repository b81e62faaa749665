using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using static ActorOrchestrator.Messaging.MessagingProtocol;

namespace ActorOrchestrator.Messaging;

/// <summary>Where the application's messages enter: they are encoded on the sender's thread, and refused when too many
/// wait. Thread-safe.</summary>
/// <param name="setting">Of the orchestrator.</param>
/// <param name="tell">Passes a message to its root.</param>
/// <param name="ended">Fires when nothing answers any more.</param>
/// <param name="makeInboxes">Called at the first use, because an orchestrator may have no jobs.</param>
internal sealed class MessageSender(
    OrchestratorSetting setting, Action<Send> tell, Func<OrchestratorSetting, InboxClient> makeInboxes,
    CancellationToken ended)
{
    private const long MaxBytes = 64 * 1024 * 1024;

    // The end of a call's own timeout is kept for learning that its message was not delivered.
    private static readonly TimeSpan TimeForRefusal = TimeSpan.FromSeconds(1);

    private int _waiting;
    private long _bytes;

    /// <summary>Null without an actor system.</summary>
    public JobRefs? Refs { get; set; }

    /// <summary>For the durable messages of all kinds.</summary>
    public InboxClient Inboxes => LazyInitializer.EnsureInitialized(ref field!, () => makeInboxes(setting));

    /// <summary>See <see cref="Send"/>. A refusal is told before this returns.</summary>
    public void Send(
        JobAddress to, object message, Action<JobException?> onOutcome, Replied? onReply, CancellationToken cancel,
        TimeSpan? holdTime = null)
    {
        Envelope envelope;
        try
        {
            envelope = Envelopes.Traced(setting.Envelopes.Pack(to, message), Activity.Current);
        }
        catch (JobException refused)
        {
            setting.Telemetry.Jobs.Sent(refused);
            onOutcome(refused);
            return;
        }

        int waiting = Interlocked.Increment(ref _waiting);
        long bytes = Interlocked.Add(ref _bytes, envelope.Body.Length);
        if (waiting <= Limits.PendingGroups && bytes <= MaxBytes && !ended.IsCancellationRequested)
        {
            tell(new Send(envelope, Settle, onReply, cancel) { HoldTime = holdTime });
            return;
        }

        string why = ended.IsCancellationRequested
            ? "the actor system has ended"
            : $"{waiting - 1} messages with {bytes / 1024} KiB wait in this process";
        Settle(new JobException("AO-JOB-0321", $"The message for {to} was not delivered: {why}."));

        void Settle(JobException? failure)
        {
            Interlocked.Decrement(ref _waiting);
            Interlocked.Add(ref _bytes, -envelope.Body.Length);
            setting.Telemetry.Jobs.Sent(failure);
            onOutcome(failure);
        }
    }

    /// <param name="message">Of a registered type.</param>
    /// <param name="wantsReply">Whether a reply is waited for.</param>
    /// <param name="limit">The time for delivery and reply together; null for the defaults of the two.</param>
    /// <param name="cancel">Stops waiting.</param>
    /// <returns>The reply; null if none is wanted.</returns>
    public async Task<object?> SendAsync(
        JobAddress to, object message, bool wantsReply, TimeSpan? limit, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(message);
        cancel.ThrowIfCancellationRequested();
        TaskCompletionSource<object?> outcome = new(setting.Continuations), reply = new(setting.Continuations);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancel, ended);
        using var abandoned = new CancellationTokenSource();
        TimeSpan? holdTime = limit > 2 * TimeForRefusal ? limit - TimeForRefusal : limit / 2;
        TimeSpan began = setting.Now, timeout = limit ?? setting.Options.Advanced.AskTimeout;
        Send(
            to, message, failure => outcome.TrySetResult(failure), wantsReply ? OnReply : null, abandoned.Token,
            holdTime);
        try
        {
            object? result = await outcome.Task
                .WaitAsync(limit ?? (setting.ForwardTimeout + timeout), setting.Time, over.Token).ConfigureAwait(false);
            if (result is null && wantsReply)
            {
                TimeSpan left = limit is null ? timeout : timeout - (setting.Now - began);
                left = left > TimeSpan.Zero ? left : TimeSpan.Zero;
                result = await reply.Task.WaitAsync(left, setting.Time, over.Token).ConfigureAwait(false);
            }

            return result is JobException failure ? throw failure : result;
        }
        catch (Exception late) when (late is TimeoutException or OperationCanceledException)
        {
            cancel.ThrowIfCancellationRequested();
            string what = outcome.Task.IsCompleted ? "was accepted, and has no reply" : "may have been delivered";
            string name = limit is null ? "AskTimeout" : "its timeout";
            string why = late is TimeoutException ? $"{name} ({timeout}) is over" : "the actor system has ended";
            throw new JobException(
                "AO-JOB-0322", $"{message.GetType().Name} for {to} {what}: {why}.", isOutcomeUnknown: true);
        }
        finally
        {
            // Whatever still waits is not sent any more. Nothing listens to the token.
            await abandoned.CancelAsync().ConfigureAwait(false);
        }

        // A reply proves the delivery, whatever becomes of the receipt.
        void OnReply(object value)
        {
            reply.TrySetResult(value);
            outcome.TrySetResult(null);
        }
    }
}
