using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Jobs;
using static ActorOrchestrator.Running.Jobs.JobHostProtocol;

namespace ActorOrchestrator.Hosting;

/// <summary>Where the application's messages enter: they are encoded on the sender's thread, and refused when too many
/// wait. Thread-safe.</summary>
/// <param name="setting">Of the orchestrator.</param>
/// <param name="tell">Passes a message to its root.</param>
/// <param name="ended">Fires when nothing answers any more.</param>
internal sealed class MessageSender(OrchestratorSetting setting, Action<Send> tell, CancellationToken ended)
{
    private const long MaxBytes = 64 * 1024 * 1024;

    private int _waiting;
    private long _bytes;

    /// <summary>See <see cref="Send"/>. A refusal is told before this returns.</summary>
    public void Send(
        string to, object message, Action<JobException?> onOutcome, Replied? onReply, CancellationToken cancel)
    {
        Envelope envelope;
        try
        {
            envelope = setting.Envelopes.Pack(to, message);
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
            tell(new Send(envelope, Settle, onReply, cancel));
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

    /// <returns>The reply; null if none is wanted.</returns>
    public async Task<object?> SendAsync(string to, object message, bool wantsReply, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(message);
        cancel.ThrowIfCancellationRequested();
        TaskCompletionSource<object?> outcome = new(setting.Continuations), reply = new(setting.Continuations);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancel, ended);
        using var abandoned = new CancellationTokenSource();
        Send(to, message, failure => outcome.TrySetResult(failure), wantsReply ? OnReply : null, abandoned.Token);
        TimeSpan timeout = setting.Options.AskTimeout;
        try
        {
            object? result = await outcome.Task.WaitAsync(setting.ForwardTimeout + timeout, setting.Time, over.Token)
                .ConfigureAwait(false);
            if (result is null && wantsReply)
            {
                result = await reply.Task.WaitAsync(timeout, setting.Time, over.Token).ConfigureAwait(false);
            }

            return result is JobException failure ? throw failure : result;
        }
        catch (Exception late) when (late is TimeoutException or OperationCanceledException)
        {
            cancel.ThrowIfCancellationRequested();
            string what = outcome.Task.IsCompleted ? "was delivered, and has no reply" : "may have been delivered";
            string why = late is TimeoutException ? $"AskTimeout ({timeout}) is over" : "the actor system has ended";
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
