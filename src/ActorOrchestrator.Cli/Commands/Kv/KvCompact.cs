using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary><c>ao kv compact</c>.</summary>
internal sealed class KvCompact : Verb
{
    private readonly Argument<long> _revision = RequiredNumber("REVISION", "The oldest revision to keep.");
    private readonly Option<bool> _physical = Flag("--physical", "Waits until the history is physically removed.");

    public KvCompact()
        : base("compact", "Discards the key history before a revision.", "ao kv compact 1000")
    {
        Add(_revision);
        Add(_physical);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        long revision = call.Arguments.GetRequiredValue(_revision);
        var preview = Report.One(("oldestRevision", revision)) with
        {
            Sentence = $"Removes the history before revision {Values.ForPeople(revision, default)}. "
                + "Watches and reads of it fail from then on.",
        };
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        await using IEtcdClient etcd = call.Connect();
        CompactionResponse done = await etcd.Kv.CompactAsync(
            new CompactionRequest { Revision = revision, Physical = call.Arguments.GetValue(_physical) },
            cancellationToken: stop);
        return call.Print(Report.One(("oldestRevision", revision)) with
        {
            Message = done,
            Sentence = $"Compacted: the history begins at revision {Values.ForPeople(revision, default)}.",
        });
    }
}
