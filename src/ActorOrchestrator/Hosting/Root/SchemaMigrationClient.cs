using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Txn;
using Google.Protobuf;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Brings the stored keys to this program's version, step by step.</summary>
/// <remarks>
/// A step and its progress are one transaction, which compares the progress that was read. So it does not matter whose
/// answer was lost, or who crashed: whoever goes on reads the progress, and no step happens twice. The keys are read
/// once, and not at all if there is no step.
/// </remarks>
/// <param name="setting">Of the orchestrator.</param>
/// <param name="read">The read that found no older process.</param>
/// <param name="stored">The version that it found.</param>
/// <param name="fence">Of this process.</param>
/// <param name="watchdog">Of the steps, which are users' code.</param>
internal sealed class SchemaMigrationClient(
    OrchestratorSetting setting, SchemaRead read, StoredSchema stored, FenceToken fence, Watchdog watchdog)
{
    private readonly MigrationStep[] _steps =
    [
        .. setting.Options.Migrations
            .Where(step => step.To > stored.Version && step.To <= setting.Options.Advanced.SchemaVersion)
            .OrderBy(step => step.To),
    ];

    private long To => setting.Options.Advanced.SchemaVersion;

    private EtcdKey VersionKey => setting.Reserved.SchemaVersion;

    /// <returns>False if it has certainly not reached the version.</returns>
    /// <exception cref="MigrationException">A step cannot be done.</exception>
    /// <exception cref="EtcdException">etcd refuses it.</exception>
    public async Task<bool> RunAsync(FenceGate gate, CancellationToken stop)
    {
        if (_steps.Length == 0)
        {
            return gate.IsOpen
                && await SendAsync(Begin(new StoredSchema(To, To)), stop).ConfigureAwait(false)
                    is not { Succeeded: false };
        }

        await setting.LeaveLoop();
        bool hasBegun = stored.Target == To;
        Snapshot all = await Snapshot
            .ReadAsync(setting.Etcd, setting.Root, setting.Reserved, setting.Options.Advanced.MemberCodec, null, stop)
            .ConfigureAwait(false);
        if (StoredSchema.Parse(all.Reserved.Find(VersionKey)?.Value.ToStringUtf8() ?? "0") != stored)
        {
            return false;
        }

        while (gate.IsOpen)
        {
            KeyState? progress = all.Reserved.Find(setting.Reserved.Migration);
            int next = SchemaPlan.NextStep(progress?.Value.ToStringUtf8() ?? "", stored.Version, To);

            // Planned before the mark is set: if the first step fails, the older program can still come back.
            TxnRequest step = Plan(all, next, progress?.ModRevision ?? 0);
            if (!hasBegun
                && await SendAsync(Begin(stored with { Target = To }), stop).ConfigureAwait(false)
                    is not { Succeeded: true })
            {
                return false;
            }

            hasBegun = true;
            TxnResponse? answer = await SendAsync(step, stop).ConfigureAwait(false);
            if (next >= _steps.Length - 1)
            {
                return answer is not { Succeeded: false };
            }

            if (answer is not { Succeeded: true })
            {
                return false;
            }

            all = all.After(step.Success, answer.Header.Revision, setting.Reserved);
        }

        return false;
    }

    /// <returns>Null if the answer was lost: version and progress tell the next attempt whether it was applied.
    /// </returns>
    private async Task<TxnResponse?> SendAsync(TxnRequest request, CancellationToken stop)
    {
        try
        {
            return await setting.Etcd.Kv.TxnAsync(request, default, stop).ConfigureAwait(false);
        }
        catch (EtcdException lost) when (lost.Class is ErrorClass.Ambiguous or ErrorClass.Transient)
        {
            return null;
        }
    }

    /// <summary>Changes the version key, unless a process that may be an older one has come since the read.</summary>
    private TxnRequest Begin(StoredSchema version)
    {
        var request = new TxnRequest();
        request.Compare.Add(new FencingToken(fence.Key.Bytes, fence.CreateRevision, fence.LeaseId).Guard());
        request.Compare.Add(Guard.ModRevision(KeyRange.Single(VersionKey.Bytes)).LessThan(read.Revision + 1));
        request.Compare.Add(Guard.CreateRevision(setting.Reserved.Declarations.Range).LessThan(read.Revision + 1));
        if (stored.Version > 0)
        {
            request.Compare.Add(
                Guard.CreateRevision(KeyRange.Prefix(setting.MembersPath + "/")).LessThan(read.Revision + 1));

            // A forwarded write can outlive its member. Its value has the old form, so it is withdrawn.
            request.Success.AddRange(
                from reactor in setting.Options.Reactors
                where reactor.Scope is ReactorScope.Owner
                select Op.Delete(reactor.KeysOf(setting.Options, setting.MemberId).Orders.Range));
        }

        request.Success.Add(Put(version));
        return request;
    }

    private RequestOp Put(StoredSchema version) => TxnParts.Put(VersionKey, ByteString.CopyFromUtf8($"{version}"), 0);

    private TxnRequest Plan(Snapshot all, int next, long progress)
    {
        // The progress is to a migration what the marker is to a tree.
        ReactorOptions limits = setting.Options.Reactors[0].Options;
        var form = new TxnForm(
            fence, setting.Reserved.Migration, 0, setting.Reserved, limits.Advanced.MaxOps - 1,
            limits.Advanced.MaxRequestBytes);
        var draft = new TxnDraft(
            form, new Ledger(all, setting.Reserved), SchemaPlan.Progress(stored.Version, To, next), progress);
        if (next < _steps.Length)
        {
            using Watchdog.Call call =
                watchdog.Enter($"migration step {next + 1} to version {_steps[next].To}", limits.Advanced.TickBudget);
            AddStep(draft, all, next);
        }

        TxnRequest request = draft.Build().Request;
        if (next >= _steps.Length - 1)
        {
            request.Success.Add(Put(new StoredSchema(To, To)));
        }

        return request;
    }

    private void AddStep(TxnDraft draft, Snapshot all, int next)
    {
        string name = $"Step {next + 1} to version {_steps[next].To}";
        ImmutableArray<PatchGroup> groups;
        try
        {
            groups = _steps[next].Migrate(all);
        }
        catch (Exception fault)
        {
            throw new MigrationException($"{name} threw {fault.GetType().Name}: {fault.Message}");
        }

        var overlay = new Overlay(all);
        var evaluator = new GroupEvaluator(0, writeIdentical: false);
        var guarding = new Guarding(Isolation.WriteSet, AbsenceGuard.Epoch, setting.Root);
        foreach (PatchGroup group in groups)
        {
            // No other version runs now: a field that this one does not know is an old one, and is not kept.
            Evaluation evaluation = evaluator.Evaluate(overlay, group with { IsBlind = true }, guarding, attempt: 1);
            string? fault = evaluation switch
            {
                _ when group.Afterwards.Length > 0 => "it has a Then, which no migration runs",
                Evaluation.Ready ready => draft.TryAdd(ready.Scope, guarding),
                Evaluation.Unchanged => null,
                _ => evaluation.ToString(),
            };
            if (fault is not null)
            {
                throw new MigrationException(
                    $"{name}, group {group.Name}: {fault}. A step must fit into one transaction, and cannot wait or "
                    + "abort.");
            }

            if (evaluation is Evaluation.Ready taken)
            {
                overlay.Accept(taken.Scope);
            }
        }
    }
}

/// <summary>The stored keys cannot be brought to the program's version.</summary>
internal sealed class MigrationException(string message) : Exception(message);
