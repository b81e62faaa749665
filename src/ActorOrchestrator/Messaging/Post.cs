using ActorOrchestrator.Activations;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Messaging.Mailboxes;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Jobs.Ownership.JobHostProtocol;

namespace ActorOrchestrator.Messaging;

/// <summary>Takes messages to jobs and to the leader's actors, wherever they run, and replies back.</summary>
/// <remarks>
/// Each receiver has a queue, of which at most one stretch is on its way. What comes back untaken goes to the front
/// again, and the owner is looked up anew. So messages keep their order through a move, and none is sent again that may
/// have been taken. Each session has at most one letter from here under way, which carries all that waits for it.
/// </remarks>
internal sealed class Post(JobHost host, Inbox inbox) : IDisposable
{
    // In Base64, with one more of the largest messages, a letter is still below etcd's 1.5 MiB.
    private const int LetterBytes = 512 * 1024;
    private const int LetterMessages = 2_000;

    // Owners that are remembered while nothing waits for them.
    private const int MaxIdleRoutes = 20_000;

    // Replies are as many as others ask, but those to a dead process would pile up.
    private const int MaxReplies = 20_000;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan LastPause = TimeSpan.FromMilliseconds(250);

    // Each try is a write to etcd.
    private static readonly TimeSpan LastPauseIfFull = TimeSpan.FromSeconds(1);

    // A dead owner shows only by its silence: the letter is withdrawn, and the owner looked up again.
    private static readonly TimeSpan FirstTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LastTimeout = TimeSpan.FromSeconds(2);

    // Without an expiry, the owners of deleted jobs would take all places in time.
    private static readonly TimeSpan RouteLifetime = TimeSpan.FromMinutes(1);

    private readonly PostClient _client = new(host);
    private readonly Dictionary<string, Route> _routes = new(StringComparer.Ordinal);
    private readonly List<Route> _due = [];
    private readonly Queue<Route> _unknown = new();
    private readonly Dictionary<long, Queue<Route>> _ready = [];
    private readonly HashSet<long> _writingTo = [];
    private bool _isLookingUp;
    private bool _hasSkippedBacklogs;
    private int _waiting;
    private TimeSpan _expiredAt = host.Setting.Now;

    public bool IsIdle => _waiting == 0;

    public void Add(Send send)
    {
        long ask = send.OnReply is null ? 0 : inbox.Expect(send.OnReply);
        Add(send.Envelope.To, replyTo: null, send with { Envelope = send.Envelope with { Ask = ask } });
    }

    /// <summary>Its asker learns of a reply that is lost by its own timeout.</summary>
    public void Reply(long lease, Envelope reply)
    {
        string address = $"#{lease}";
        if (_routes.GetValueOrDefault(address) is not { Waiting.Count: >= MaxReplies })
        {
            Add(address, lease, new Send(reply, static _ => { }, null, CancellationToken.None));
        }
    }

    /// <summary>Starts all that can start now.</summary>
    public void Flush()
    {
        // Delivering can add to the list.
        for (int i = 0; i < _due.Count; i++)
        {
            _due[i].IsDue = false;
            Advance(_due[i]);
        }

        _due.Clear();
        LookUp();
        foreach (long lease in _ready.Keys.Where(_writingTo.Add).ToList())
        {
            SendLetter(lease);
        }
    }

    /// <summary>Refuses all that is not on its way.</summary>
    public void Refuse()
    {
        foreach (Route route in _routes.Values)
        {
            Refuse(route, route.Waiting.Count, "this process is stopping");
        }

        _client.CloseWhenIdle();
    }

    public void Dispose()
    {
        Refuse();
        _client.Dispose();
    }

    private void Add(string address, long? replyTo, Send send)
    {
        if (!_routes.TryGetValue(address, out Route? route))
        {
            _routes[address] = route = new Route(address, replyTo);
        }

        _waiting++;
        TimeSpan now = route.UsedAt = host.Setting.Now;
        route.Waiting.AddLast((send, now + (send.HoldTime ?? host.Setting.ForwardTimeout)));
        MakeDue(route);
        if (now - _expiredAt >= RouteLifetime)
        {
            ExpireRoutes(now);
        }
    }

    private void ExpireRoutes(TimeSpan now)
    {
        _expiredAt = now;
        foreach (Route route in _routes.Values)
        {
            if (route is { IsBusy: false, IsDue: false, Waiting.Count: 0 } && now - route.UsedAt >= RouteLifetime)
            {
                _routes.Remove(route.Address);
            }
        }
    }

    private void MakeDue(Route route)
    {
        if (!route.IsDue)
        {
            route.IsDue = true;
            _due.Add(route);
        }
    }

    private void Advance(Route route)
    {
        if (route.IsBusy)
        {
            return;
        }

        DropExpired(route);
        bool isFullHere = DeliverHere(route) is Envelopes.Full;
        if (route.Waiting.Count == 0)
        {
            route.Tries = 0;
            if (route.Owner is null || _routes.Count > MaxIdleRoutes)
            {
                _routes.Remove(route.Address);
            }

            return;
        }

        route.IsBusy = true;
        long? owner = route.ReplyTo ?? (route.IsJob ? route.Owner : host.Setting.Board.Leader?.Token.LeaseId);
        if (isFullHere)
        {
            WaitForRoom(route, host.Running[route.Address].Mailbox);
        }
        else if (host.Session is null)
        {
            Retry(route, "this process has no session with etcd");
        }
        else if (owner is null && route.IsJob)
        {
            _unknown.Enqueue(route);
        }
        else if (owner is not { } lease || lease == host.Lease)
        {
            Retry(route, "it is not running");
        }
        else if (!_ready.TryAdd(lease, new Queue<Route>([route])))
        {
            _ready[lease].Enqueue(route);
        }
    }

    private void DropExpired(Route route)
    {
        while (route.Waiting.First?.Value is var (send, deadline)
            && (send.Cancel.IsCancellationRequested || deadline <= host.Setting.Now))
        {
            route.Waiting.RemoveFirst();
            Settle(send, NotDelivered(route, $"{route.Why}, and the time to hold the message is over"));
        }
    }

    /// <returns>The verdict on the first message that is left.</returns>
    private char DeliverHere(Route route)
    {
        while ((route.ReplyTo ?? host.Lease) == host.Lease && route.Waiting.First?.Value is var (send, _))
        {
            (char verdict, Action<bool>? settle) = inbox.Judge(send.Envelope, host.Lease);
            if (verdict is Envelopes.NotHere or Envelopes.Full)
            {
                return verdict;
            }

            route.Waiting.RemoveFirst();
            settle?.Invoke(true);
            Settle(send, FailureOf(verdict, route, send));
        }

        return Envelopes.NotHere;
    }

    // The timer is for messages that expire, and for a job that leaves this process.
    private void WaitForRoom(Route route, JobMailbox mailbox)
    {
        bool isWaiting = true;
        route.Why = "its mailbox is full";
        host.After($"#post {route.Address}", LastPause, Wake);
        mailbox.NotifyOnRoom(() => host.Later(Wake));

        void Wake()
        {
            if (isWaiting)
            {
                isWaiting = false;
                Free(route);
            }
        }
    }

    // The window follows the receiver's pace, so that a backlog is not written to etcd again and again.
    private void RetryWhenFull(Route route, int accepted)
    {
        (route.Window, route.Why) = (Math.Max(1, 2 * accepted), "its mailbox is full");
        route.Tries = accepted > 0 ? Math.Max(0, route.Tries - 1) : route.Tries + 1;
        TimeSpan pause = Backoff.Doubled(FirstPause, LastPauseIfFull, route.Tries);
        host.After($"#post {route.Address}", pause, () => Free(route));
    }

    private void Retry(Route route, string why)
    {
        (route.Owner, route.Why) = (null, why);
        if (host.HasStoppedHolding && route.ReplyTo is null)
        {
            SkipBacklogs();
            Refuse(route, route.Waiting.Count, $"{why}, and this process is stopping");
            Free(route);
            return;
        }

        host.After($"#post {route.Address}", Backoff.Doubled(FirstPause, LastPause, route.Tries++), () => Free(route));
    }

    // The sender may be a handler, and then each further message of its job would fail in the same way.
    private void SkipBacklogs()
    {
        if (!_hasSkippedBacklogs)
        {
            _hasSkippedBacklogs = true;
            foreach (JobRunner runner in host.Running.Values)
            {
                runner.SkipBacklog();
            }
        }
    }

    private void Free(Route route)
    {
        route.IsBusy = false;
        MakeDue(route);
    }

    private void LookUp()
    {
        if (_isLookingUp || _unknown.Count == 0)
        {
            return;
        }

        _isLookingUp = true;
        Route[] routes = [.. Enumerable.Range(0, Math.Min(_unknown.Count, PostClient.MaxLookups))
            .Select(_ => _unknown.Dequeue())];
        Array.ForEach(routes, route => route.LookedUpFor = route.Waiting.Count);
        bool isDeclaring = !host.Setting.DeclaredJobsStored.Task.IsCompleted;
        _client.LookUp([.. routes.Select(route => route.Address)], (jobs, failure) =>
        {
            _isLookingUp = false;
            for (int i = 0; i < routes.Length; i++)
            {
                OnLookedUp(routes[i], jobs?[i], failure, isDeclaring);
            }
        });
    }

    private bool IsDeclaredHere(string path) => host.Setting.Options.Jobs.Exists(kind =>
        path.StartsWith($"{kind.Name}/", StringComparison.Ordinal)
        && kind.Options.Declared.ContainsKey(JobKeys.IdOf(path)));

    private void OnLookedUp(Route route, StoredJob? job, StoreFailure? failure, bool wasDeclaring)
    {
        switch (job)
        {
            case null:
                Retry(route, $"etcd has failed ({failure!.Text})");
                return;
            case { SpecKey: null } when wasDeclaring && IsDeclaredHere(route.Address):
                Retry(route, "it is not stored yet");
                return;
            case { SpecKey: null } or { Spec.ShouldRun: false }:
                Refuse(route, route.LookedUpFor, WhyOff(job.Spec), job.SpecKey is null ? "AO-JOB-0301" : "AO-JOB-0321");
                break;
            case { ClaimKey: { } claim }:
                route.Owner = claim.LeaseId;
                break;
            default:
                Retry(route, "it is not running");
                return;
        }

        Free(route);
    }

    public static string WhyOff(JobSpec? spec) => spec switch
    {
        null => "there is no such job",
        { Deleted: true } => "it is being deleted",
        { Finished: true } => "it has finished",
        { Failed: not null } => "it has failed",
        _ => "it is paused",
    };

    private void SendLetter(long lease)
    {
        Queue<Route> ready = _ready[lease];
        List<(Route Route, Send Send, TimeSpan Deadline)> sent = [];
        List<Route> routes = [];
        long bytes = 0;
        while (HasRoom() && ready.TryDequeue(out Route? route))
        {
            routes.Add(route);
            DropExpired(route);
            int window = route.ReplyTo is null ? route.Window : LetterMessages;
            while (window-- > 0 && HasRoom() && route.Waiting.First?.Value is var (send, deadline))
            {
                route.Waiting.RemoveFirst();
                sent.Add((route, send, deadline));

                // JSON may escape each character of a name as six.
                Envelope envelope = send.Envelope;
                int names = envelope.To.Length + envelope.Type.Length + (envelope.TraceState?.Length ?? 0)
                    + (envelope.ExceptionType?.Length ?? 0);
                bytes += envelope.Body.Length + (6 * names) + 128;
            }
        }

        if (ready.Count == 0)
        {
            _ready.Remove(lease);
        }

        Envelope[] messages = [.. sent.Select(one => one.Send.Envelope)];
        _client.Send(
            lease, new JobLetter(JobLetter.Format, host.Lease, messages) { ReadsFull = true },
            routes.Exists(route => route.Tries > 0) ? LastTimeout : FirstTimeout,
            delivery =>
            {
                _writingTo.Remove(lease);
                OnDelivered(routes, sent, delivery);
            });

        bool HasRoom() => bytes < LetterBytes && sent.Count < LetterMessages;
    }

    private void OnDelivered(
        List<Route> routes, List<(Route Route, Send Send, TimeSpan Deadline)> sent, Delivery delivery)
    {
        string verdicts = delivery is Delivery.Answered answered ? answered.Value.ToStringUtf8() : "";
        List<(Route Route, Send Send, TimeSpan Deadline)> back = [];
        HashSet<Route> full = [];
        for (int i = 0; i < sent.Count; i++)
        {
            (Route route, Send send, _) = sent[i];
            char verdict = i < verdicts.Length ? verdicts[i] : Envelopes.Unreadable;
            if (delivery is Delivery.Failed { MayBeDone: true } lost)
            {
                Settle(send, new JobException(
                    "AO-JOB-0322",
                    $"The message for {route.Address} may have been delivered; etcd has failed: {lost.Failure.Message}",
                    isOutcomeUnknown: true, lost.Failure));
            }
            else if (delivery is Delivery.Answered && verdict is not (Envelopes.NotHere or Envelopes.Full))
            {
                Settle(send, FailureOf(verdict, route, send));
            }
            else
            {
                back.Add(sent[i]);
                if (verdict is Envelopes.Full)
                {
                    full.Add(route);
                }
            }
        }

        back.Reverse();
        back.ForEach(one => one.Route.Waiting.AddFirst((one.Send, one.Deadline)));
        HashSet<Route> bounced = [.. back.Select(one => one.Route)];
        foreach (Route route in routes)
        {
            if (full.Contains(route))
            {
                RetryWhenFull(route, sent.Count(one => one.Route == route) - back.Count(one => one.Route == route));
            }
            else if (bounced.Contains(route))
            {
                Retry(route, delivery is Delivery.Failed failed
                    ? $"etcd has failed ({failed.Failure.Message})"
                    : "its process does not take it");
            }
            else
            {
                (route.Tries, route.Window) = (0, Math.Min(2 * route.Window, JobMailbox.MaxMessages));
                Free(route);
            }
        }
    }

    private static JobException? FailureOf(char verdict, Route route, Send send) => verdict switch
    {
        Envelopes.Taken => null,
        Envelopes.NoActor => NotDelivered(route, "it is a method, and only actors take messages"),
        _ => new JobException(
            "AO-JOB-0320",
            $"The process that runs {route.Address} cannot read the message {send.Envelope.Type}; its log says why. "
            + "Register it in the same way in every process."),
    };

    private static JobException NotDelivered(Route route, string why, string code = "AO-JOB-0321") =>
        new(code, $"The message for {route.Address} was not delivered: {why}.");

    private void Refuse(Route route, int count, string why, string code = "AO-JOB-0321")
    {
        while (count-- > 0 && route.Waiting.First?.Value is var (send, _))
        {
            route.Waiting.RemoveFirst();
            Settle(send, NotDelivered(route, why, code));
        }
    }

    private void Settle(Send send, JobException? failure)
    {
        _waiting--;
        if (failure is not null && send.OnReply is not null)
        {
            inbox.Forget(send.Envelope.Ask);
        }

        send.OnOutcome(failure);
    }

    /// <summary>The messages for one receiver.</summary>
    /// <param name="address">The path of a job, the name of a leader's actor, or a name for a session.</param>
    /// <param name="replyTo">For replies: the lease of that session.</param>
    private sealed class Route(string address, long? replyTo)
    {
        public string Address => address;

        public long? ReplyTo => replyTo;

        public bool IsJob { get; } = address.Contains('/', StringComparison.Ordinal);

        public LinkedList<(Send Send, TimeSpan Deadline)> Waiting { get; } = [];

        /// <summary>The lease of the session that held the job when it was last looked up.</summary>
        public long? Owner { get; set; }

        /// <summary>Whether it waits for a lookup, a letter or a pause.</summary>
        public bool IsBusy { get; set; }

        public bool IsDue { get; set; }

        public int Tries { get; set; }

        public TimeSpan UsedAt { get; set; }

        /// <summary>How many messages one letter carries for this receiver.</summary>
        public int Window { get; set; } = JobMailbox.MaxMessages;

        /// <summary>Why the last try has failed.</summary>
        public string Why { get; set; } = "it is not running";

        /// <summary>How many messages waited when the lookup began. A later one may follow the put of its job.
        /// </summary>
        public int LookedUpFor { get; set; }
    }
}
