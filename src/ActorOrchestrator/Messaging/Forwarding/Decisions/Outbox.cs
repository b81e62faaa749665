using ActorOrchestrator.Reactors.Commands;

namespace ActorOrchestrator.Messaging.Forwarding;

/// <summary>The commands of a member that wait for the leader of one reactor: what is sent together, what is sent
/// again, and what each has come to. Pure.</summary>
/// <remarks>
/// <para>
/// Each key has a queue, and all inputs share one. A queue is in exactly one place: it waits for its key to be read, is
/// being read, waits to be sent, or is in one letter. So the commands of a key keep their order and never race each
/// other, whatever is sent again, while those of different keys pass each other.
/// </para>
/// <para>A command is sent again only after proof that it was not carried out: a verdict, a refusal of its whole
/// letter, or a withdrawal.</para>
/// </remarks>
/// <param name="limits">The member's own; the leader hands back what exceeds its.</param>
internal sealed class Outbox(ReactorOptions limits)
{
    /// <summary>As many as a leader takes of its own callers; more are refused with AO-ORC-0102.</summary>
    public const int MaxCommands = Limits.PendingGroups;

    // How often an update is computed because others were faster; then it is refused with AO-ORC-0108.
    private const int MaxConflicts = 20;

    private const int MaxSharedLetters = 4;

    // Letters of one key may wait long at the leader, so they count apart.
    private const int MaxOtherLetters = 64;
    private const int MaxReads = 128;
    private const int MaxLetterBytes = 256 * 1024;

    private readonly Dictionary<EtcdKey, KeyQueue> _queues = [];
    private readonly Queue<KeyQueue> _toRead = new();
    private readonly Queue<KeyQueue> _toShare = new();
    private readonly Queue<KeyQueue> _toSendApart = new();
    private int _commands;
    private int _reads;
    private int _sharedLetters;
    private int _sharedKeys;
    private int _otherLetters;

    /// <summary>Whether a read or a letter could start, unless its commands have run out of time.</summary>
    public bool HasWork => (_toRead.Count > 0 && _reads < MaxReads) || IsSharedLetterDue
        || (_toSendApart.Count > 0 && _otherLetters < MaxOtherLetters);

    // One more operation is for the epoch that new keys of one folder share.
    private int MaxKeys => limits.Advanced.MaxOps - OrderBatch.OwnOps - 1;

    // As in Nagle's algorithm, commands gather while others are under way: until they are about as many as those. So a
    // lone command leaves at once, and under load letters stay large, without a timer.
    private bool IsSharedLetterDue =>
        _sharedLetters < MaxSharedLetters && _toShare.Count > Math.Min(_sharedKeys - _sharedLetters, MaxKeys - 1);

    /// <summary>Whether a command of the key has no outcome yet.</summary>
    public bool Has(EtcdKey key) => _queues.ContainsKey(key);

    public void Add(EtcdKey key, Forwarded command)
    {
        if (_commands >= MaxCommands)
        {
            command.Settle(new GroupOutcome.Abandoned(Refusals.QueueFull.Code, Refusals.QueueFull.Message));
            return;
        }

        _commands++;
        if (_queues.TryGetValue(key, out KeyQueue? queue))
        {
            queue.Commands.Add(command);
            return;
        }

        _queues[key] = queue = new KeyQueue(key) { Commands = { command } };
        Schedule(queue);
    }

    /// <summary>The next key to read, with the updates to compute from it; null if there is none now.</summary>
    public (KeyQueue Queue, Forwarded[] Updates)? TakeRead(TimeSpan now)
    {
        while (_reads < MaxReads && _toRead.TryDequeue(out KeyQueue? queue))
        {
            if (!Expire(queue, now))
            {
                _reads++;
                return (queue, [.. TurnOf(queue)]);
            }
        }

        return null;
    }

    public void OnComputed(KeyQueue queue, UpdateChain chain)
    {
        _reads--;
        if (chain.Order is null)
        {
            foreach ((Forwarded update, GroupOutcome? outcome) in chain.Commands.Zip(chain.Outcomes))
            {
                update.Settle(outcome!);
            }
        }
        else
        {
            queue.Chain = chain;
        }

        Schedule(queue);
    }

    /// <summary>The next letter to send; null if there is none now.</summary>
    public Letter? TakeLetter(TimeSpan now)
    {
        while (_otherLetters < MaxOtherLetters && _toSendApart.TryDequeue(out KeyQueue? queue))
        {
            if (!Expire(queue, now))
            {
                var apart = new Letter();
                Pack(apart, queue);
                _otherLetters++;
                return apart;
            }
        }

        return IsSharedLetterDue ? TakeSharedLetter(now) : null;
    }

    /// <summary>The leader has answered, in the transaction of a revision.</summary>
    public void OnAnswered(Letter letter, OrderAnswer answer, long revision)
    {
        bool isBatch = letter.Entries.Count > 1;
        if (answer.Code is not ("" or OrderSteps.Changed))
        {
            Refuse(letter, new GroupOutcome.Aborted(answer.Code, answer.Message));
        }
        else if (!isBatch)
        {
            OrderVerdict done = answer.HasChanged ? OrderVerdict.Done : OrderVerdict.Unchanged;
            Apply(letter, 0, answer.Code is "" ? done : OrderVerdict.Conflict, revision);
        }
        else if (answer.Verdicts?.Length == letter.Entries.Count
            && answer.Verdicts.All(verdict => Enum.IsDefined((OrderVerdict)verdict)))
        {
            for (int i = 0; i < letter.Entries.Count; i++)
            {
                Apply(letter, i, (OrderVerdict)answer.Verdicts[i], revision);
            }
        }
        else
        {
            SettleAll(letter, new GroupOutcome.Undetermined(
                OrderSteps.Unreadable, "The answer of the leader does not fit the request."));
        }

        Close(letter);
    }

    /// <summary>No leader took it. Those of its commands that have time left are sent again.</summary>
    public void OnWithdrawn(Letter letter)
    {
        foreach (KeyQueue queue in letter.Queues)
        {
            SettleExpired(queue, letter.Deadline);
        }

        Close(letter);
    }

    /// <summary>etcd will never store it, perhaps for the size of one order.</summary>
    public void OnRefused(Letter letter, GroupOutcome outcome)
    {
        Refuse(letter, outcome);
        Close(letter);
    }

    /// <summary>All its commands end so.</summary>
    public void OnFailed(Letter letter, GroupOutcome outcome)
    {
        SettleAll(letter, outcome);
        Close(letter);
    }

    /// <summary>Ends all commands, and is not used afterwards.</summary>
    /// <param name="underWay">The letters without an outcome.</param>
    /// <param name="unknown">For their commands.</param>
    /// <param name="notSent">For the others.</param>
    public void End(IEnumerable<Letter> underWay, GroupOutcome unknown, GroupOutcome notSent)
    {
        foreach (Letter letter in underWay)
        {
            SettleAll(letter, unknown);
        }

        foreach (Forwarded command in _queues.Values.SelectMany(queue => queue.Commands).Where(one => !one.IsSettled))
        {
            command.Settle(notSent);
        }
    }

    /// <summary>The commands at the head of a queue that go together: all updates, or all without a function.</summary>
    private static IEnumerable<Forwarded> TurnOf(KeyQueue queue)
    {
        Forwarded first = queue.Commands[0];
        return queue.Commands.Take(first.Sharing is Sharing.None ? 1 : BatchCodec.MaxOrders).TakeWhile(
            command => command.Sharing == first.Sharing && (command.Update is null) == (first.Update is null));
    }

    private Letter? TakeSharedLetter(TimeSpan now)
    {
        var letter = new Letter { IsShared = true };
        while (letter.Queues.Count < MaxKeys && _toShare.TryPeek(out KeyQueue? queue) && HasRoom(letter, queue))
        {
            _toShare.Dequeue();
            if (!Expire(queue, now))
            {
                Pack(letter, queue);
            }
        }

        if (letter.Entries.Count == 0)
        {
            return null;
        }

        _sharedLetters++;
        _sharedKeys += letter.Queues.Count;
        return letter;
    }

    private bool HasRoom(Letter letter, KeyQueue queue) =>
        HasRoom(letter, queue.Chain?.Order ?? queue.Commands[0].Order!);

    private bool HasRoom(Letter letter, KeyOrder order) => letter.Entries.Count == 0
        || (letter.Entries.Count < BatchCodec.MaxOrders
            && letter.Bytes + BatchCodec.SizeOf(order) <= Math.Min(MaxLetterBytes, limits.Advanced.MaxRequestBytes));

    private void Pack(Letter letter, KeyQueue queue)
    {
        letter.Queues.Add(queue);
        if (queue.Chain is { } chain)
        {
            Add(chain.Order!, chain.Commands);
            return;
        }

        foreach (Forwarded command in TurnOf(queue).TakeWhile(command => HasRoom(letter, command.Order!)))
        {
            Add(command.Order!, [command]);
        }

        void Add(KeyOrder order, Forwarded[] commands)
        {
            letter.Entries.Add((queue, order, commands));
            letter.Bytes += BatchCodec.SizeOf(order);
            foreach (Forwarded command in commands)
            {
                letter.Deadline = command.Deadline < letter.Deadline ? command.Deadline : letter.Deadline;
            }
        }
    }

    private static void Apply(Letter letter, int entry, OrderVerdict verdict, long revision)
    {
        (KeyQueue queue, _, Forwarded[] commands) = letter.Entries[entry];
        foreach ((int i, Forwarded command) in commands.Index())
        {
            switch (verdict)
            {
                case OrderVerdict.Done or OrderVerdict.Unchanged when queue.Chain is { } chain:
                    command.Settle(chain.OutcomeAt(i, revision));
                    break;
                case OrderVerdict.Done:
                    command.Settle(new GroupOutcome.Committed(revision, Attempts: 1));
                    break;
                case OrderVerdict.Unchanged:
                    command.Settle(new GroupOutcome.Unchanged(revision));
                    break;
                case OrderVerdict.Conflict when ++command.Conflicts >= MaxConflicts:
                    command.Settle(new GroupOutcome.Aborted(OrderSteps.Changed, OrderSteps.ChangedText));
                    break;
                case OrderVerdict.Alone:
                    // A chain is one order already.
                    command.Sharing = queue.Chain is null ? Sharing.None : Sharing.SameKey;
                    break;
            }
        }
    }

    /// <summary>A refusal is final only for a command that was alone: first the keys are parted, then the commands.
    /// </summary>
    private static void Refuse(Letter letter, GroupOutcome outcome)
    {
        if (letter.Entries is [{ Commands: [var only] }])
        {
            only.Settle(outcome);
            return;
        }

        foreach (Forwarded command in letter.Entries.SelectMany(entry => entry.Commands))
        {
            command.Sharing = letter.Queues.Count > 1 ? Sharing.SameKey : Sharing.None;
        }
    }

    private static void SettleAll(Letter letter, GroupOutcome outcome)
    {
        foreach (Forwarded command in letter.Entries.SelectMany(entry => entry.Commands))
        {
            command.Settle(outcome);
        }
    }

    private void Close(Letter letter)
    {
        if (letter.IsShared)
        {
            _sharedLetters--;
            _sharedKeys -= letter.Queues.Count;
        }
        else
        {
            _otherLetters--;
        }

        foreach (KeyQueue queue in letter.Queues)
        {
            queue.Chain = null;
            Schedule(queue);
        }
    }

    /// <returns>Whether commands have run out of time; the queue is then scheduled anew.</returns>
    private bool Expire(KeyQueue queue, TimeSpan now)
    {
        if (!SettleExpired(queue, now))
        {
            return false;
        }

        queue.Chain = null;
        Schedule(queue);
        return true;
    }

    private static bool SettleExpired(KeyQueue queue, TimeSpan now)
    {
        bool hasExpired = false;
        foreach (Forwarded command in queue.Commands)
        {
            if (command.Deadline <= now)
            {
                hasExpired = true;
                command.Settle(new GroupOutcome.Abandoned(
                    OrderSteps.Withdrawn, $"No leader took the request within {command.Timeout}. It was withdrawn."));
            }
        }

        return hasExpired;
    }

    private void Schedule(KeyQueue queue)
    {
        _commands -= queue.Commands.RemoveAll(static command => command.IsSettled);
        switch (queue.Commands)
        {
            case []:
                _queues.Remove(queue.Key);
                break;
            case [{ Update: not null }, ..] when queue.Chain is null:
                _toRead.Enqueue(queue);
                break;
            case [{ Sharing: Sharing.Any }, ..]:
                _toShare.Enqueue(queue);
                break;
            default:
                _toSendApart.Enqueue(queue);
                break;
        }
    }
}
