using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>One transaction under the claim of a job: its own writes, and commands for any inboxes. It is attempted
/// until its guards hold.</summary>
/// <remarks>A batch may be applied twice in a row, and the receiver of a command may acknowledge it in between. So the
/// transaction requires that its <i>witness</i>, a key that it writes, is no newer than the job's last answer before
/// the first attempt.</remarks>
/// <param name="path">The job.</param>
/// <param name="messages">It reserves room for all of them, and stores those that are commands.</param>
internal sealed class FencedCommit(
    InboxContext context, IInboxOwner owner, JobAddress path, ImmutableArray<OutgoingMessage> messages)
{
    private readonly List<IInboxTarget> _targets = [];
    private Action? _onApplied;
    private bool _isReserved;
    private long? _since;
    private bool _hasFailed;

    public enum Outcome
    {
        Committed,
        Retry,
        Fenced,
    }

    public ImmutableArray<OutgoingMessage> Messages => messages;

    public ImmutableArray<RequestOp> Writes { get; init; } = [];

    /// <summary>The job's new checkpoint, which then is the witness; null to keep the stored one.</summary>
    public ByteString? Checkpoint { get; init; }

    /// <summary>Whether applying it twice would do harm even if it sends nothing, because others may remove what it
    /// puts.</summary>
    public bool AppliesOnce { get; init; }

    public DemandSource Source { get; init; } = DemandSource.Save;

    /// <summary>Whether <see cref="Build"/> may be called.</summary>
    public bool IsReady { get; private set; } = messages.IsEmpty;

    /// <summary>Why it will never be committed; null if it may be.</summary>
    public JobException? Refusal { get; private set; }

    /// <summary>Set when the ownership has ended, and nobody waits for it any more.</summary>
    public bool IsAbandoned { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>A commit that only writes is the hot path, and its guards almost always hold. It needs the witness only
    /// to find out why it has failed.</summary>
    public bool HasWitness => _hasFailed || AppliesOnce || !messages.IsEmpty;

    /// <summary>Finds the inboxes that it adds to, and reserves room in them. If that needs etcd, the owner is told
    /// when it is done.</summary>
    public void Prepare()
    {
        if (IsReady || Refusal is not null)
        {
            return;
        }

        Task<JobException?> prepared = PrepareAsync();
        if (prepared.IsCompleted)
        {
            OnPrepared(prepared.GetAwaiter().GetResult());
            return;
        }

        _ = ContinueAsync();

        async Task ContinueAsync()
        {
            JobException? refusal = await prepared.ConfigureAwait(false);
            context.Loop.Later(() =>
            {
                OnPrepared(refusal);
                owner.OnInboxChanged();
            });
        }
    }

    /// <param name="cancelled">How many reminders the caller adds besides the messages.</param>
    public bool Fits(TxnBatch batch, int cancelled = 0) =>
        batch.Fits(InboxTxn.OperationsOf(Writes.Length, messages.Length + cancelled))
        && _targets.TrueForAll(target => batch.MayAddTo(target.Path));

    /// <param name="batch">That it goes into.</param>
    /// <param name="answeredAt">The revision of the last answer to this job.</param>
    /// <returns>The caller may add to it.</returns>
    public TxnRequest Build(TxnBatch batch, long answeredAt)
    {
        var request = new TxnRequest
        {
            Compare = { Guard.CreateRevision(KeyRange.Single(owner.FenceKey.Bytes)).EqualTo(owner.Token) },
            Success = { Writes },
        };
        if (Checkpoint is not null)
        {
            request.Success.Add(TxnParts.Put(owner.CheckpointKey, Checkpoint, lease: 0));
        }

        _since ??= answeredAt;
        if (HasWitness)
        {
            RequireWitness(request, _since.Value);
        }

        _onApplied = null;
        foreach (IInboxTarget target in _targets)
        {
            batch.AddTo(target.Path);
            _onApplied += target.Require(request, CommandsFor(target), batch, readsGuards: true);
            foreach (OutgoingMessage command in CommandsFor(target))
            {
                new InboxTxn(target.Keys, request).Add(command, target.NameOf(command));
            }
        }

        return request;
    }

    /// <param name="learn">Gets what a failed attempt has read, and returns whether a guard of the caller has failed.
    /// </param>
    public Outcome OnAnswered(TxnResponse response, Func<Dictionary<string, KeyValue>, bool>? learn = null)
    {
        if (!response.Succeeded && !HasWitness)
        {
            _hasFailed = true;
            return Outcome.Retry;
        }

        if (!response.Succeeded && TxnParts.StateOf(response.Responses[0])?.CreateRevision != owner.Token)
        {
            return Outcome.Fenced;
        }

        bool wasAppliedBefore = !response.Succeeded && TxnParts.StateOf(response.Responses[1])?.ModRevision > _since;
        if (!response.Succeeded && !wasAppliedBefore)
        {
            OnGuardsFailed(InboxTxn.Found(response), learn);
            return Outcome.Retry;
        }

        _onApplied?.Invoke();
        foreach (OutgoingMessage message in messages)
        {
            context.Loop.Telemetry.CountCommand(message.To.Kind, "stored");
        }

        return Outcome.Committed;
    }

    public void Refuse(JobException refusal) => OnPrepared(refusal);

    private void OnPrepared(JobException? refusal)
    {
        IsReady = refusal is null;
        Refusal = refusal;
    }

    private IEnumerable<OutgoingMessage> CommandsFor(IInboxTarget target) =>
        messages.Where(message => message.To == target.Path && message.Reminder is null);

    private void OnGuardsFailed(Dictionary<string, KeyValue> found, Func<Dictionary<string, KeyValue>, bool>? learn)
    {
        IsReady = messages.IsEmpty;
        bool isExplained = false;
        foreach (IInboxTarget target in _targets)
        {
            if (target.FindRefusal(CommandsFor(target), found) is { } refusal)
            {
                Refuse(refusal);
                return;
            }

            isExplained |= target.Learn(found);
        }

        isExplained |= learn?.Invoke(found) ?? false;
        if (!isExplained)
        {
            _targets.ForEach(target => target.Forget());
        }
    }

    private void RequireWitness(TxnRequest request, long since)
    {
        EtcdKey witness = Checkpoint is null ? EtcdKey.Of(context.Keys.Committed(path)) : owner.CheckpointKey;
        request.Compare.Add(Guard.ModRevision(KeyRange.Single(witness.Bytes)).LessThan(since + 1));
        request.Failure.Add([TxnParts.Read(owner.FenceKey), TxnParts.Read(witness)]);
        if (Checkpoint is null)
        {
            request.Success.Add(TxnParts.Put(witness, ByteString.Empty, lease: 0));
        }
    }

    private async Task<JobException?> PrepareAsync()
    {
        RetryBoard.Streak? streak = null;
        try
        {
            for (int failures = 0; !IsAbandoned; failures++)
            {
                try
                {
                    return await TryPrepareAsync().ConfigureAwait(false);
                }
                catch (Exception fault) when (StoreFailure.Of(fault) is var failure)
                {
                    // A commit waits while etcd is unavailable or full, and the session decides for how long.
                    if (failure.Class is ErrorClass.Permanent && !failure.Is(EtcdErrorTexts.NoSpace))
                    {
                        return new JobException("AO-JOB-0305", failure.Text, cause: fault);
                    }

                    streak ??= context.Loop.Setting.Retries.For($"sending the commands of {path}");
                    streak.Fail(failure);
                }

                // Short, and not cancelled: a cancelled delay would continue outside a simulation.
                TimeSpan pause = context.Loop.Pauses.AfterFailures(Math.Min(failures, 4));
                await Task.Delay(pause, context.Loop.Setting.Time, CancellationToken.None).ConfigureAwait(false);
            }

            return null;
        }
        finally
        {
            streak?.End();
        }
    }

    private async Task<JobException?> TryPrepareAsync()
    {
        IEnumerable<InboxDemand> all =
            from same in messages.GroupBy(message => message.To)
            let limited = same.Where(message => !message.NeedsNoRoom).ToList()
            let weight = _isReserved ? 0 : limited.Sum(message => message.Weight)
            select new InboxDemand(same.Key, weight, limited is [] ? 0 : context.LimitOf(same.Key), Source)
            {
                Reminders = same.Count(message => message.Reminder is not null),
                Messages = _isReserved ? [] : [.. same],
            };

        _targets.Clear();
        foreach (IGrouping<IDestination, InboxDemand> same in all.GroupBy(one => context.DestinationOf(one.Path)))
        {
            InboxDemand[] demands = [.. same];
            IInboxTarget[] targets = await same.Key.PrepareAsync(demands).ConfigureAwait(false);
            foreach ((IInboxTarget target, InboxDemand demand) in targets.Zip(demands))
            {
                if ((target.FindAbsence(isOwn: target.Path == path) ?? target.TryReserve(demand)) is { } refusal)
                {
                    return refusal;
                }
            }

            _targets.AddRange(targets);
        }

        _isReserved = true;
        return null;
    }
}
