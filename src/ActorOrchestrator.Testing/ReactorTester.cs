using System.Buffers;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using Google.Protobuf;

namespace ActorOrchestrator.Testing;

/// <summary>
/// Runs one reactor manually, without etcd, actors or real time: put keys, run a tick, then inspect the outcomes and
/// keys.
/// </summary>
/// <remarks>
/// <para>
/// The snapshot, group validation, patches and limits are the same as in production. There are no other writers, so
/// groups never conflict, and each is settled within its tick. A group that asks to be retried later is treated as
/// having waited too long (AO-TXN-3020). Use <see cref="Clusters.TestCluster"/> to test conflicts and failures.
/// </para>
/// <para>Exceptions from the reactor propagate out of <see cref="Tick"/>.</para>
/// </remarks>
/// <example>
/// <code>
/// var tester = new ReactorTester(new Teller(), KeyPrefix.Of("/bank/"));
/// tester.Put(Bank.Balances, "a", 100);
/// tester.Put(Bank.Orders, "1", new Transfer("a", "b", 30));
///
/// TickReport report = tester.Tick();
///
/// Assert.IsType&lt;GroupOutcome.Committed&gt;(report["order/1"]);
/// Assert.Equal(70, tester.Get(Bank.Balances, "a").OrElse(0));
/// </code>
/// </example>
public sealed class ReactorTester
{
    private const string Member = "tester";
    private const long Lease = 1;

    private readonly IReactor _reactor;
    private readonly ReactorOptions _options;
    private readonly SnapshotForm _form;
    private readonly TxnChain _txns;
    private readonly EtcdState _state;
    private readonly TickAudit _audit;
    private readonly GroupEvaluator _evaluator;
    private readonly FenceGate _gate = new(null, static () => true);
    private readonly List<object> _inputs = [];
    private readonly List<SettledGroup> _settled = [];
    private long _ticks;

    /// <summary>Creates a tester with no keys.</summary>
    /// <param name="reactor">The reactor.</param>
    /// <param name="prefix">The prefix that it watches and writes under.</param>
    /// <param name="configure">Configures the reactor's options, as far as they affect a single tick.</param>
    /// <param name="orchestrator">Adds views, as in the application.</param>
    public ReactorTester(
        IReactor reactor, KeyPrefix prefix, Action<ReactorOptions>? configure = null,
        Action<OrchestratorOptions>? orchestrator = null)
    {
        ArgumentNullException.ThrowIfNull(reactor);
        ArgumentNullException.ThrowIfNull(prefix);
        var options = new OrchestratorOptions();
        orchestrator?.Invoke(options);
        options.AddReactor("tested", prefix, () => reactor, configure: configure);
        _reactor = reactor;
        ReactorRegistration added = options.Reactors[^1];
        TreeKeys keys = added.KeysOf(options, Member);
        Fence = new FenceToken(keys.Election.Key($"{Lease}"), 1, Lease);
        _options = added.Options;
        _form =
            new SnapshotForm(keys, Member, options.Advanced.MemberCodec, Limits.MemberGraceMin) { Views = added.Views };
        _txns = new TxnChain(TxnForm.Of(Fence, Lease, keys, _options), Member);
        _audit = new TickAudit(keys);
        _evaluator = new GroupEvaluator(Lease, _options.Advanced.WriteIdentical);
        _state = new EtcdState(_form, Clock);
        _state.BeginList();
        _state.CompleteList(1);
    }

    /// <summary>The clock that the reactor sees. It moves only when the test advances it.</summary>
    public HandClock Clock { get; } = new();

    /// <summary>The fencing token that the reactor sees.</summary>
    public FenceToken? Fence { get; set; }

    /// <summary>The member id that the reactor sees as its own.</summary>
    /// <value>The default is <c>tester</c>.</value>
    public string MemberId { get; set; } = Member;

    /// <summary>Whether the reactor is told that the process is stopping.</summary>
    public bool Draining { get; set; }

    /// <summary>All keys as they are now.</summary>
    public Snapshot Snapshot => _state.Look();

    /// <summary>Ends the tenure for work that the reactor has started: <see cref="TickContext.Lost"/> fires, and
    /// <see cref="TickContext.MayAct"/> says no.</summary>
    public void Lose() => _gate.Close();

    /// <summary>Sends an input to the next tick.</summary>
    public void Send(object input) => _inputs.Add(input);

    /// <summary>
    /// Reports an outcome to the next tick that cannot occur in this tester, such as a lost response.
    /// </summary>
    public void Settle(string group, GroupOutcome outcome) => _settled.Add(new SettledGroup(group, outcome));

    /// <summary>Writes a value, as another client would.</summary>
    public void Put<TId, T>(KeyFamily<TId, T> family, TId id, T value)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        Put(family.At(id), value);
    }

    /// <summary>Writes a value, as another client would.</summary>
    public void Put<T>(SingleKey<T> key, T value)
    {
        ArgumentNullException.ThrowIfNull(key);
        var bytes = new ArrayBufferWriter<byte>();
        key.Form.Codec.Write(value, bytes);
        Put(key.Key, ByteString.CopyFrom(bytes.WrittenSpan));
    }

    /// <summary>Writes raw bytes, as another client would; for example, a value that no codec can read.</summary>
    public void Put(EtcdKey key, ByteString value) => Apply(new Dictionary<EtcdKey, KeyState?>
    {
        [key] = new KeyState(key, value, 0, 0),
    });

    /// <summary>Deletes a key, as another client would.</summary>
    public void Delete(EtcdKey key) => Apply(new Dictionary<EtcdKey, KeyState?> { [key] = null });

    /// <summary>The value of an id, as it is now.</summary>
    public Lookup<T> Get<TId, T>(KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId> => Snapshot.Get(family, id);

    /// <summary>The value of a key, as it is now.</summary>
    public Lookup<T> Get<T>(SingleKey<T> key) => Snapshot.Get(key);

    /// <summary>Registers a member, or updates its published information.</summary>
    public void Join(string id, string address = "") =>
        Put(MemberKey(id), OrderCodec.BytesOf(_form.MemberCodec, new(id, address, "1", id, Clock.GetUtcNow())));

    /// <summary>Removes a member. It counts as leaving until the clock has advanced by 5 seconds.</summary>
    public void Leave(string id) => Delete(MemberKey(id));

    /// <summary>Runs the reactor once, and commits its groups.</summary>
    public TickReport Tick()
    {
        _state.DropMembers();
        TickReasons reasons = Reasons();
        var context = new TickContext(++_ticks, reasons, Clock.GetUtcNow())
        {
            Fence = Fence,
            MemberId = MemberId,
            MayAct = _gate.Ask,
            Lost = _gate.Closed,
            Draining = Draining,
            Inputs = [.. _inputs],
            Settled = [.. _settled],
        };
        _inputs.Clear();
        _settled.Clear();
        Snapshot seen = _state.TakeSnapshot();
        TickResult result = _reactor.Tick(seen, context);
        _state.SetAside(seen.Malformed.Take());
        (ImmutableArray<PatchGroup> groups, ImmutableArray<Effect> effects) = result switch
        {
            TickResult.Continue go => (go.Groups, go.Effects),
            TickResult.Finished finished => (finished.Groups, []),
            _ => ([], []),
        };
        (ImmutableArray<PatchGroup> taken, ImmutableArray<SettledGroup> rejected) = _audit.Check(groups);
        _settled.AddRange(rejected);
        foreach (PatchGroup group in taken)
        {
            GroupOutcome outcome = Commit(group);
            _settled.Add(new SettledGroup(group.Name, outcome));
            foreach (Action act in outcome is GroupOutcome.Committed ? group.Afterwards : [])
            {
                act();
            }
        }

        foreach (Effect effect in effects.IsDefault ? [] : effects)
        {
            effect.Act();
        }

        return new TickReport(result, [.. _settled]);
    }

    private EtcdKey MemberKey(string id) => EtcdKey.Of(_form.Keys.Members.Text + IdText.Escape(id));

    private TickReasons Reasons()
    {
        TickReasons reasons = _ticks == 0 ? TickReasons.First
            : _state.HasChanges ? TickReasons.Changes
            : TickReasons.None;
        reasons |= _inputs.Count > 0 ? TickReasons.Input : TickReasons.None;
        reasons |= Draining ? TickReasons.Drain : TickReasons.None;
        return reasons is TickReasons.None ? TickReasons.Timer : reasons;
    }

    private GroupOutcome Commit(PatchGroup group)
    {
        Snapshot at = _state.Look();
        _txns.Rebase(at);
        var guarding = Guarding.Of(group, _options.Isolation, _options.Advanced.AbsenceGuard, at.Prefix);
        Evaluation evaluation = _evaluator.Evaluate(new Overlay(at), group, guarding, attempt: 1);
        _state.SetAside(at.Malformed.Take());
        switch (evaluation)
        {
            case Evaluation.Ready ready when _txns.MisfitOf(ready.Scope, guarding) is { } misfit:
                return misfit;
            case Evaluation.Ready ready:
                Apply(ready.Scope.Writes);
                return new GroupOutcome.Committed(_state.Revision, Attempts: 1);
            case Evaluation.Unchanged:
                return new GroupOutcome.Unchanged(at.Revision);
            case Evaluation.Later later:
                return new GroupOutcome.Abandoned("AO-TXN-3020", later.Reason);
            case Evaluation.Over over:
                return over.Outcome;
            default:
                throw new InvalidOperationException($"{evaluation} does not end a group.");
        }
    }

    // One revision for all of them, as a transaction.
    private void Apply(IReadOnlyDictionary<EtcdKey, KeyState?> writes)
    {
        long revision = _state.Revision + 1;
        Snapshot before = _state.Look();
        _state.Apply(revision, [.. writes.Select(write => new FeedChange(
            write.Key, write.Value is { } wanted ? Written(wanted) : null, revision))]);

        KeyState Written(KeyState wanted)
        {
            KeyState? old = before.Find(wanted.Key) ?? before.Reserved.Find(wanted.Key);
            return new KeyState(
                wanted.Key, wanted.Value, old?.CreateRevision ?? revision, revision, (old?.Version ?? 0) + 1,
                wanted.LeaseId);
        }
    }
}
