using System.Collections.Concurrent;
using ActorOrchestrator.Context;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Sends direct calls to the owners in other processes, and passes theirs to the partitions here.
/// Thread-safe.</summary>
/// <remarks>An owner gets calls only after it has answered a ping. So no call waits for a connection, and an owner that
/// has fallen silent delays only the calls that were under way.</remarks>
internal sealed class RemoteCalls : IAsyncDisposable
{
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(1);

    // Longer than a failover, so that a crash of an owner is not reported as a fault of the network.
    private static readonly TimeSpan ReportedSilence = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, Peer> _peers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<long, CallGroup> _groups = [];
    private readonly OrchestratorSetting _setting;
    private readonly OwnerAddresses _owners;
    private readonly ICallTransport _transport;
    private readonly CallOutbox _outbox;
    private long _lastGroup;

    public RemoteCalls(OrchestratorSetting setting, Func<OrchestratorSetting, Action<byte[]>, ICallTransport> open)
    {
        _setting = setting;
        _owners = new OwnerAddresses(setting, ForgetOthers);
        _transport = open(setting, OnFrame);
        _outbox = new CallOutbox(_transport, setting.IsSimulated);
    }

    public string Address => _transport.Address;

    /// <returns>Null unless the entity's owner is known and answers.</returns>
    public Action<CallGroup>? Find(string kind, long hash)
    {
        if (_owners.Find(kind, hash) is not { } address)
        {
            return null;
        }

        Peer peer = _peers.GetOrAdd(address, static (address, calls) => new Peer(calls, address), this);
        if (peer.IsAnswering)
        {
            return peer.Send;
        }

        _owners.Refresh(kind);
        peer.PingIfDue();
        return null;
    }

    /// <summary>Replies wait for this call, so that those of one commit share a frame.</summary>
    public void SendReplies() => _outbox.Flush();

    public ValueTask DisposeAsync() => _transport.DisposeAsync();

    private static bool IsWellFormed(CallItem.Calls calls) =>
        calls.Entries.Count is > 0 and <= CallGroup.MaxCalls && calls.Entries.All(call =>
            call.Header is { Callers: [], Reminder: null } header
            && calls.Entity.Equals(header.Entity, StringComparison.Ordinal)
            && !EntityOrders.Overtakes(call));

    private void ForgetOthers(HashSet<string> addresses)
    {
        foreach (string address in _peers.Keys.Where(address => !addresses.Contains(address)))
        {
            _peers.TryRemove(address, out _);
        }
    }

    private void OnFrame(byte[] frame)
    {
        (string sender, List<CallItem> items) = CallFrame.Decode(frame);
        _peers.GetValueOrDefault(sender)?.OnHeard();
        List<ICallGroup> received = [];
        foreach (CallItem item in items)
        {
            switch (item)
            {
                case CallItem.Ping:
                    _outbox.Send(sender, new CallItem.Pong());
                    break;
                case CallItem.Calls calls when IsWellFormed(calls):
                    received.Add(new Received(_outbox, sender, calls));
                    break;
                case CallItem.Calls calls:
                    _outbox.Send(sender, new CallItem.Declined(calls.Group, Decline.Busy));
                    break;
                case CallItem.Reply reply:
                    _groups.GetValueOrDefault(reply.Group)?.OnReply(reply.Index, reply.Value);
                    break;
                case CallItem.Declined declined when _groups.TryGetValue(declined.Group, out CallGroup? group):
                    if (declined.Reason is not Decline.Busy)
                    {
                        _owners.Refresh(group.Kind);
                    }

                    group.OnDeclined(declined.Reason);
                    break;
            }
        }

        if (received.Count > 0)
        {
            _setting.Entities.Checks.Receive(received);
        }
    }

    private sealed class Peer(RemoteCalls calls, string address)
    {
        private readonly Lock _lock = new();
        private readonly OwnerActivity _activity = new();
        private TimeSpan? _pingedAt;
        private TimeSpan? _reportAt;

        public bool IsAnswering { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

        public Action<CallGroup> Send => field ??= SendGroup;

        public void OnHeard()
        {
            lock (_lock)
            {
                _activity.OnAnswer();
                _reportAt = null;
                IsAnswering = true;
            }
        }

        public void PingIfDue()
        {
            TimeSpan now = calls._setting.Now;
            bool isReported;
            lock (_lock)
            {
                // An own partition that is starting or stopping has the address of this process.
                if (now - _pingedAt < PingInterval || address.Equals(calls.Address, StringComparison.Ordinal))
                {
                    return;
                }

                _pingedAt = now;
                isReported = now >= _reportAt;
                _reportAt = isReported ? TimeSpan.MaxValue : _reportAt ?? (now + ReportedSilence);
            }

            calls._outbox.Send(address, new CallItem.Ping());
            if (isReported)
            {
                string cause = calls._transport.FailureOf(address) ?? "no answer";
                calls._setting.Telemetry.Jobs.OwnerUnreachable("AO-JOB-0325", address, cause);
            }
        }

        private void SendGroup(CallGroup group)
        {
            long number = Interlocked.Increment(ref calls._lastGroup);
            group.Watch(_activity);
            calls._groups[number] = group;
            group.OnEnded = end =>
            {
                calls._groups.TryRemove(number, out _);
                if (end is GroupEnd.Silent)
                {
                    // An owner that has only this one slow call answers the ping before the next call is made.
                    IsAnswering = false;
                    PingIfDue();
                }
            };
            calls._outbox.Send(address, new CallItem.Calls(number, group.Kind, group.Entity, group.Calls));
        }
    }

    /// <summary>The calls of another process.</summary>
    private sealed class Received(CallOutbox outbox, string sender, CallItem.Calls item) : ICallGroup
    {
        public string Kind => item.Kind;

        public string Entity => item.Entity;

        public long Hash { get; } = EntityHash.Of(item.Entity);

        public IReadOnlyList<StoredMessage> Calls => item.Entries;

        public void OnReply(int index, ByteString reply) =>
            outbox.Add(sender, new CallItem.Reply(item.Group, index, reply));

        public void OnDeclined(Decline reason) => outbox.Send(sender, new CallItem.Declined(item.Group, reason));
    }
}
