using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging.Mailboxes;
using static ActorOrchestrator.Messaging.MessagingProtocol;

namespace ActorOrchestrator.Messaging;

/// <summary>Takes messages to jobs, wherever they run, and replies back.</summary>
/// <remarks>
/// Each receiver has a queue, of which at most one stretch is on its way. What comes back untaken goes to the front
/// again, and the owner is looked up anew. So messages keep their order through a move, and none is sent again that may
/// have been taken. Each session has at most one batch from here under way, which carries all that waits for it.
/// </remarks>
internal sealed class MessageRouter(
    LoopContext loop, ActivationTable activations, IOwnerDirectory owners, MessageReceiver receiver) : IDisposable
{
    // In Base64, with one more of the largest messages, a batch is still below etcd's 1.5 MiB.
    private const int BatchBytes = 512 * 1024;
    private const int BatchMessages = 2_000;

    // Owners that are remembered while nothing waits for them.
    private const int MaxIdleRoutes = 20_000;

    // Replies are as many as others ask, but those to a dead process would pile up.
    private const int MaxReplies = 20_000;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan LastPause = TimeSpan.FromMilliseconds(250);

    // A new job is claimed within two commits, and a lookup only reads.
    private static readonly TimeSpan FirstLookupPause = TimeSpan.FromMilliseconds(1);

    // Each try is a write to etcd.
    private static readonly TimeSpan LastPauseIfFull = TimeSpan.FromSeconds(1);

    // A dead owner shows only by its silence: the batch is withdrawn, and the owner looked up again.
    private static readonly TimeSpan FirstTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LastTimeout = TimeSpan.FromSeconds(2);

    // Without an expiry, the owners of deleted jobs would take all places in time.
    private static readonly TimeSpan RouteLifetime = TimeSpan.FromMinutes(1);

    private readonly MessageTransport _transport = new(loop, owners);
    private readonly Dictionary<RouteKey, Route> _routes = [];
    private readonly List<Route> _due = [];
    private readonly Queue<Route> _unknown = new();
    private readonly Dictionary<long, Queue<Route>> _ready = [];
    private readonly HashSet<long> _writingTo = [];
    private bool _isLookingUp;
    private int _waiting;
    private TimeSpan _expiredAt = loop.Setting.Now;

    public bool IsIdle => _waiting == 0;

    public void Add(Send send)
    {
        long ask = send.OnReply is null ? 0 : receiver.Expect(send.OnReply);
        Add(new RouteKey(send.Envelope.To, ReplyTo: null), send with { Envelope = send.Envelope with { Ask = ask } });
    }

    /// <summary>Its asker learns of a reply that is lost by its own timeout.</summary>
    public void Reply(long lease, Envelope reply)
    {
        var key = new RouteKey(JobAddress.None, lease);
        if (_routes.GetValueOrDefault(key) is not { Waiting.Count: >= MaxReplies })
        {
            Add(key, new Send(reply, static _ => { }, null, CancellationToken.None));
        }
    }

    /// <summary>A receiver has started in this process, so its messages need not wait for their next try.</summary>
    public void OnStarted(JobAddress address)
    {
        if (_routes.GetValueOrDefault(new RouteKey(address, ReplyTo: null)) is { IsBackingOff: true } route)
        {
            route.IsBackingOff = false;
            loop.Forget(route.Timer);
            loop.Later(() => Free(route));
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
            SendBatch(lease);
        }
    }

    /// <summary>Refuses all that is not on its way.</summary>
    public void Refuse()
    {
        foreach (Route route in _routes.Values)
        {
            Refuse(route, route.Waiting.Count, "this process is stopping");
        }

        _transport.CloseWhenIdle();
    }

    public void Dispose()
    {
        Refuse();
        _transport.Dispose();
    }

    private void Add(RouteKey key, Send send)
    {
        if (!_routes.TryGetValue(key, out Route? route))
        {
            route = new Route(key);
            _routes[key] = route;
        }

        _waiting++;
        TimeSpan now = route.UsedAt = loop.Setting.Now;
        route.Waiting.AddLast((send, now + (send.HoldTime ?? loop.Setting.ForwardTimeout)));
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
                _routes.Remove(route.Key);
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
        bool isFullHere = DeliverHere(route) is Verdict.Full;
        if (route.Waiting.Count == 0)
        {
            route.Tries = 0;
            route.Lookups = 0;
            if (route.Owner is null || _routes.Count > MaxIdleRoutes)
            {
                _routes.Remove(route.Key);
            }

            return;
        }

        route.IsBusy = true;
        long? owner = route.ReplyTo ?? route.Owner;
        if (isFullHere)
        {
            WaitForRoom(route, activations.Running[route.Address].Mailbox);
        }
        else if (owners.LocalLease == 0)
        {
            Retry(route, "this process has no session with etcd");
        }
        else if (owner is not { } lease)
        {
            _unknown.Enqueue(route);
        }
        else if (lease == owners.LocalLease)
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
            && (send.Cancel.IsCancellationRequested || deadline <= loop.Setting.Now))
        {
            route.Waiting.RemoveFirst();
            Settle(send, NotDelivered(route, $"{route.Why}, and the time to hold the message is over"));
        }
    }

    /// <returns>The verdict on the first message that is left.</returns>
    private char DeliverHere(Route route)
    {
        while ((route.ReplyTo ?? owners.LocalLease) == owners.LocalLease && route.Waiting.First?.Value is var (send, _))
        {
            (char verdict, Action<bool>? settle) = receiver.Judge(send.Envelope, owners.LocalLease);
            if (verdict is Verdict.NotHere or Verdict.Full)
            {
                return verdict;
            }

            route.Waiting.RemoveFirst();
            settle?.Invoke(true);
            Settle(send, FailureOf(verdict, route, send));
        }

        return Verdict.NotHere;
    }

    // The timer is for messages that expire, and for a job that leaves this process.
    private void WaitForRoom(Route route, JobMailbox mailbox)
    {
        bool isWaiting = true;
        route.Why = "its mailbox is full";
        loop.After(route.Timer, LastPause, Wake);
        mailbox.NotifyOnRoom(() => loop.Later(Wake));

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
        loop.After(route.Timer, pause, () => Free(route));
    }

    private void Retry(Route route, string why) =>
        Retry(route, why, Backoff.Doubled(FirstPause, LastPause, route.Tries++));

    private void Retry(Route route, string why, TimeSpan pause)
    {
        (route.Owner, route.Why) = (null, why);
        if (activations.HasStoppedHolding && route.ReplyTo is null)
        {
            // The sender may be a handler, and then each further message of its job would fail in the same way.
            activations.SkipBacklogs();
            Refuse(route, route.Waiting.Count, $"{why}, and this process is stopping");
            Free(route);
            return;
        }

        route.IsBackingOff = true;
        loop.After(route.Timer, pause, () => Free(route));
    }

    private void Free(Route route)
    {
        route.IsBusy = false;
        route.IsBackingOff = false;
        MakeDue(route);
    }

    private void LookUp()
    {
        if (_isLookingUp || _unknown.Count == 0)
        {
            return;
        }

        _isLookingUp = true;
        Route[] routes = [.. Enumerable.Range(0, Math.Min(_unknown.Count, owners.MaxLookups))
            .Select(_ => _unknown.Dequeue())];
        Array.ForEach(routes, route => route.LookedUpFor = route.Waiting.Count);
        owners.LookUp([.. routes.Select(route => route.Address)], OnResults, _transport.Stopping);

        void OnResults(OwnerLookup[] results)
        {
            _isLookingUp = false;
            for (int i = 0; i < routes.Length; i++)
            {
                OnLookedUp(routes[i], results[i]);
            }
        }
    }

    private void OnLookedUp(Route route, OwnerLookup result)
    {
        switch (result)
        {
            case OwnerLookup.Found found:
                route.Owner = found.Lease;
                route.Lookups = 0;
                Free(route);
                break;
            case OwnerLookup.Refused refused:
                Refuse(route, route.LookedUpFor, refused.Why, refused.Code);
                Free(route);
                break;
            case OwnerLookup.Unavailable unavailable:
                Retry(route, unavailable.Why, Backoff.Doubled(FirstLookupPause, LastPause, route.Lookups++));
                break;
        }
    }

    private void SendBatch(long lease)
    {
        Queue<Route> ready = _ready[lease];
        List<(Route Route, Send Send, TimeSpan Deadline)> sent = [];
        List<Route> routes = [];
        long bytes = 0;
        while (HasRoom() && ready.TryDequeue(out Route? route))
        {
            routes.Add(route);
            DropExpired(route);
            int window = route.ReplyTo is null ? route.Window : BatchMessages;
            while (window-- > 0 && HasRoom() && route.Waiting.First?.Value is var (send, deadline))
            {
                route.Waiting.RemoveFirst();
                sent.Add((route, send, deadline));

                // JSON may escape each character of a name as six.
                Envelope envelope = send.Envelope;
                int names = envelope.To.Path.Length + envelope.Type.Length + (envelope.TraceState?.Length ?? 0)
                    + (envelope.ExceptionType?.Length ?? 0);
                bytes += envelope.Body.Length + (6 * names) + 128;
            }
        }

        if (ready.Count == 0)
        {
            _ready.Remove(lease);
        }

        Envelope[] messages = [.. sent.Select(one => one.Send.Envelope)];
        _transport.Send(
            lease, new MessageBatch(MessageBatch.Format, owners.LocalLease, messages),
            routes.Exists(route => route.Tries > 0) ? LastTimeout : FirstTimeout,
            delivery =>
            {
                _writingTo.Remove(lease);
                OnDelivered(routes, sent, delivery);
            });

        bool HasRoom() => bytes < BatchBytes && sent.Count < BatchMessages;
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
            char verdict = i < verdicts.Length ? verdicts[i] : Verdict.Unreadable;
            if (delivery is Delivery.Failed { MayBeDone: true } lost)
            {
                Settle(send, new JobException(
                    "AO-JOB-0322",
                    $"The message for {route.Address} may have been delivered; etcd has failed: {lost.Failure.Message}",
                    isOutcomeUnknown: true, lost.Failure));
            }
            else if (delivery is Delivery.Answered && verdict is not (Verdict.NotHere or Verdict.Full))
            {
                Settle(send, FailureOf(verdict, route, send));
            }
            else
            {
                back.Add(sent[i]);
                if (verdict is Verdict.Full)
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
        Verdict.Taken => null,
        Verdict.NoActor => NotDelivered(route, "it is a method, and only actors take messages"),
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
            receiver.Forget(send.Envelope.Ask);
        }

        send.OnOutcome(failure);
    }

    /// <param name="ReplyTo">For replies: the lease of their session.</param>
    private readonly record struct RouteKey(JobAddress Address, long? ReplyTo);

    /// <summary>The messages for one receiver, or the replies for one session.</summary>
    private sealed class Route(RouteKey key)
    {
        public RouteKey Key => key;

        public JobAddress Address => key.Address;

        public long? ReplyTo => key.ReplyTo;

        public string Timer => $"#route {key.ReplyTo} {key.Address}";

        public LinkedList<(Send Send, TimeSpan Deadline)> Waiting { get; } = [];

        /// <summary>The lease of the session that held the job when it was last looked up.</summary>
        public long? Owner { get; set; }

        /// <summary>Whether it waits for a lookup, a batch or a pause.</summary>
        public bool IsBusy { get; set; }

        public bool IsBackingOff { get; set; }

        public bool IsDue { get; set; }

        public int Tries { get; set; }

        /// <summary>How many lookups in a row have found no owner.</summary>
        public int Lookups { get; set; }

        public TimeSpan UsedAt { get; set; }

        /// <summary>How many messages one batch carries for this receiver.</summary>
        public int Window { get; set; } = JobMailbox.MaxMessages;

        /// <summary>Why the last try has failed.</summary>
        public string Why { get; set; } = "it is not running";

        /// <summary>How many messages waited when the lookup began. A later one may follow the put of its job.
        /// </summary>
        public int LookedUpFor { get; set; }
    }
}
