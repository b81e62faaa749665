using System.Globalization;
using ActorOrchestrator.Api.Patches;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Running.Context;
using Google.Protobuf;

namespace ActorOrchestrator.Running.Root;

/// <summary>Reads the version of the stored keys, and brings them to another one, step by step.</summary>
/// <remarks>
/// A step and its progress are one transaction, which compares the progress that was read. So it does not matter whose
/// answer was lost, or who crashed: whoever goes on reads the progress, and no step happens twice.
/// </remarks>
internal static class SchemaClient
{
    public static async Task<long> ReadAsync(OrchestratorSetting setting, CancellationToken stop)
    {
        RangeResponse read = await setting.Etcd.Kv
            .RangeAsync(new RangeRequest { Key = setting.Reserved.SchemaVersion.Bytes }, default, stop)
            .ConfigureAwait(false);
        return read.Kvs is [var found] ? Parse(found) : 0;
    }

    /// <exception cref="MigrationException">A step cannot be done.</exception>
    /// <exception cref="EtcdException">etcd refuses it.</exception>
    public static async Task MigrateAsync(
        OrchestratorSetting setting, long from, FenceToken fence, FenceGate gate, CancellationToken stop)
    {
        long to = setting.Options.SchemaVersion;
        MigrationStep[] steps = [.. setting.Options.Migrations.Where(step => step.To > from && step.To <= to)
            .OrderBy(step => step.To)];
        while (gate.IsOpen)
        {
            Snapshot all = await Snapshot
                .ReadAsync(setting.Etcd, setting.Root, setting.Reserved, setting.Options.MemberCodec, null, stop)
                .ConfigureAwait(false);
            if ((all.Reserved.Find(setting.Reserved.SchemaVersion) is { } version ? Parse(version.Value) : 0) != from)
            {
                return; // Another leader was faster, or the last answer was lost and all is done.
            }

            KeyState? progress = all.Reserved.Find(setting.Reserved.Migration);
            int next = SchemaPlan.NextStep(progress?.Value.ToStringUtf8() ?? "", from, to);
            TxnRequest request = Plan(setting, all, fence, steps, next, from, to);
            try
            {
                await setting.Etcd.Kv.TxnAsync(request, default, stop).ConfigureAwait(false);
            }
            catch (EtcdException lost) when (lost.Class is ErrorClass.Ambiguous or ErrorClass.Transient)
            {
                // The progress tells whether it was applied.
            }
        }
    }

    private static TxnRequest Plan(
        OrchestratorSetting setting, Snapshot all, FenceToken fence, MigrationStep[] steps, int next, long from,
        long to)
    {
        // The progress is to a migration what the marker is to a tree.
        ReactorOptions limits = setting.Options.Reactors[0].Options;
        var form = new TxnForm(
            fence, setting.Reserved.Migration, 0, setting.Reserved, limits.MaxOps - 1, limits.MaxRequestBytes);
        var ledger = new Ledger(all, setting.Reserved);
        long progress = all.Reserved.Find(setting.Reserved.Migration)?.ModRevision ?? 0;
        var draft = new TxnDraft(form, ledger, SchemaPlan.Progress(from, to, next), progress);
        if (next < steps.Length)
        {
            var overlay = new Overlay(all);
            var evaluator = new GroupEvaluator(0, writeIdentical: false);
            foreach (PatchGroup group in steps[next].Migrate(all))
            {
                var guarding = new Guarding(Isolation.WriteSet, AbsenceGuard.Epoch, setting.Root);
                Evaluation evaluation = evaluator.Evaluate(overlay, group, guarding, attempt: 1);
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
                        $"Step {next + 1} to version {steps[next].To}, group {group.Name}: {fault}. A step must fit "
                        + "into one transaction, and cannot wait or abort.");
                }

                if (evaluation is Evaluation.Ready taken)
                {
                    overlay.Accept(taken.Scope);
                }
            }
        }

        TxnRequest request = draft.Build().Request;
        if (next >= steps.Length - 1)
        {
            string version = to.ToString(CultureInfo.InvariantCulture);
            request.Success.Add(TxnParts.Put(setting.Reserved.SchemaVersion, ByteString.CopyFromUtf8(version), 0));
        }

        return request;
    }

    private static long Parse(KeyValue kv) => Parse(kv.Value);

    private static long Parse(ByteString value) =>
        long.TryParse(value.ToStringUtf8(), CultureInfo.InvariantCulture, out long version)
            ? version
            : throw new MigrationException(
                $"The stored schema version \"{value.ToStringUtf8()}\" is not a number. Put the right one there.");
}

/// <summary>The stored keys cannot be brought to the program's version.</summary>
internal sealed class MigrationException(string message) : Exception($"AO-TRE-2705  {message}");
