using System.Buffers;
using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Api.Options;
using ActorOrchestrator.Api.Patches;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Diagnostics;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Tree;
using Google.Protobuf;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Testing;

/// <summary>The tree that the reactor of a <see cref="ReactorTester"/> would be in.</summary>
internal static class TesterTree
{
    private const string Name = "tester";
    private const long Lease = 1;

    public static TreeSetting Of(OrchestratorOptions options, ReactorRegistration reactor, TimeProvider clock)
    {
        // Disposed of already: nobody measures a test by hand.
        using var instruments = new Instruments();
        var reserved = new ReservedKeys(reactor.Prefix, options.ReservedPath, reactor.Options.ShardSegments);
        return new TreeSetting
        {
            Reactor = reactor.Name,
            Scope = reactor.Scope,
            Options = reactor.Options,
            Prefix = reactor.Prefix,
            Reserved = reserved,
            Id = "1",
            MemberId = Name,
            Incarnation = Name,
            Fence = new FenceToken(EtcdKey.Of($"{reserved.Election}/{Lease}"), 1, Lease),
            Gate = new FenceGate(null, static () => true),
            Lease = Lease,
            Etcd = new HandEtcd().CreateClient(),
            Time = clock,
            Random = new Random(1),
            Telemetry = new TreeTelemetry(instruments, NullLogger.Instance, reactor.Name, reactor.Options.SlowTick),
            NewReactor = () => reactor.Make(null),
            Views = reactor.Views,
            Election = KeyPrefix.Own(reserved.Election),
            Members = KeyPrefix.Own(reserved.Members),
            MemberCodec = options.MemberCodec,
            MemberGrace = Limits.MemberGraceMin,
            RequestTimeout = options.RequestTimeout,
            TxnTimeout = options.TxnTimeout,
            FinishTimeout = options.TxnTimeout,
            Root = new Nobody(),
        };
    }

    public static EtcdKey MemberKey(TreeSetting tree, string id) =>
        EtcdKey.Of($"{tree.Reserved.Members}/{IdText.Escape(id)}");

    public static ByteString MemberValue(TreeSetting tree, string id, string address)
    {
        var bytes = new ArrayBufferWriter<byte>();
        tree.MemberCodec.Write(new MemberInfo(id, address, "1", id, tree.Time.GetUtcNow()), bytes);
        return ByteString.CopyFrom(bytes.WrittenSpan);
    }

    /// <summary>Which limit of a transaction a group exceeds by itself; null if none.</summary>
    public static string? MisfitOf(TreeSetting tree, Snapshot at, PatchScope scope, Guarding guarding)
    {
        var form = new TxnForm(
            tree.Fence, tree.Marker, tree.Lease, tree.Reserved, tree.Options.MaxOps, tree.Options.MaxRequestBytes);
        return new TxnDraft(form, new Ledger(at, tree.Reserved), Name, markerRevision: 1).TryAdd(scope, guarding);
    }

    private sealed class Nobody : IPeer
    {
        public void Tell(ILocalMessage message, IPeer from)
        {
            // Nobody hears what happens in a test by hand.
        }
    }
}
