using System.CommandLine;
using System.Text;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>A verb that has the leader of a migration cluster do something: it shows what, asks if it must, and can
/// wait for the effect.</summary>
internal abstract class ChangeVerb : MigrationVerb
{
    private readonly Option<bool> _wait =
        Flag("--wait", "Waits until the change has taken effect, up to --timeout.");

    protected ChangeVerb(string name, string what, string example)
        : base(name, what, example) => Add(_wait);

    /// <summary>Reads what may come from a pipe, before anything else.</summary>
    protected virtual Task ReadAsync(Call call, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Reads a file of the caller.</summary>
    /// <param name="shell">Its folder and its input.</param>
    /// <param name="file">Its path; <c>-</c> for what is piped in.</param>
    /// <param name="stop">Gives up.</param>
    protected static async Task<string> ReadTextAsync(Shell shell, string file, CancellationToken stop)
    {
        using StreamReader reader = file is "-"
            ? new StreamReader(shell.In, FileText.Strict)
            : new StreamReader(Path.GetFullPath(file, Path.GetFullPath(shell.Folder)), FileText.Strict);

        try
        {
            // The terminal cannot be told to stop reading; whoever waits for it can.
            return await reader.ReadToEndAsync(CancellationToken.None).WaitAsync(stop);
        }
        catch (DecoderFallbackException foreign)
        {
            throw new IOException($"{(file is "-" ? "The input" : file)} {FileText.Problem} {FileText.Fix}", foreign);
        }
    }

    /// <summary>Asks the database servers for what the plan needs.</summary>
    protected virtual Task InspectAsync(Call call, MigrationStore store, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Decides what to ask for.</summary>
    /// <exception cref="CliException">An argument or a file is not usable.</exception>
    protected abstract ImmutableArray<Change> Plan(MigrationPicture picture, Call call);

    /// <summary>Looks outside the cluster whether the changes can work.</summary>
    /// <returns>Warnings.</returns>
    /// <exception cref="CliException">It cannot.</exception>
    protected virtual Task<ImmutableArray<string>> CheckAsync(
        MigrationPicture picture, Call call, ImmutableArray<Change> changes, CancellationToken stop) =>
        Task.FromResult(ImmutableArray<string>.Empty);

    /// <summary>Why a confirmed preview no longer holds; null if it does.</summary>
    protected virtual Task<string?> WhyOutdatedAsync(
        MigrationPicture shown, Call call, MigrationStore store, CancellationToken stop) =>
        Task.FromResult<string?>(null);

    /// <summary>What is shown before it is done.</summary>
    protected virtual Report Preview(MigrationPicture picture, ImmutableArray<Change> changes) =>
        new(["what", "change"], [.. changes.Select(change => new Row(change.Subject, change.Effect))])
        {
            Sentence = string.Join('\n', changes.Select(change => $"To do: {change.Subject} {change.Effect}.")),
        };

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        await ReadAsync(call, stop);
        await InspectAsync(call, store, stop);
        MigrationPicture picture = await store.LookAsync(stop);
        ImmutableArray<Change> changes = Plan(picture, call);
        if (changes.IsEmpty)
        {
            return call.Print(new Report([], []) { Note = "There is nothing to do." });
        }

        ImmutableArray<string> warnings = await CheckAsync(picture, call, changes, stop);
        if (call.Settings.DryRun)
        {
            warnings.ToList().ForEach(call.Progress);
            Rehearse(picture, call, changes);
        }

        bool isAsked = call.Settings.DryRun || changes.Any(change => change.Asks);
        while (isAsked)
        {
            if (!await call.ConfirmAsync(Preview(picture, changes), stop))
            {
                return ExitCodes.Done;
            }

            if (call.Settings.Yes || await WhyOutdatedAsync(picture, call, store, stop) is not { } reason)
            {
                break;
            }

            await call.Shell.Error.WriteLineAsync($"{reason} Check it, and confirm again.", CancellationToken.None);
            picture = await store.LookAsync(stop);
            changes = Plan(picture, call);
        }

        var done = new List<(Change Change, MigrationReply.Accepted Reply)>();
        foreach (Change change in changes)
        {
            try
            {
                MigrationReply.Accepted reply = await store.AskAsync(change.Command, stop);
                done.Add((change, reply with { Notes = [.. reply.Notes, .. warnings] }));
            }
            catch (CliException refused) when (done.Count > 0)
            {
                // Who asked for several has to know where it stopped.
                throw new CliException(refused.Fault with
                {
                    Details =
                    [
                        .. refused.Fault.Details, .. done.Select(one => $"Already done: {SentenceOf(one.Change)}"),
                    ],
                });
            }
        }

        Print(call, done);
        if (call.Arguments.GetValue(_wait))
        {
            await WaitAsync(call, store, done, stop);
        }

        return ExitCodes.Done;
    }

    // The same rules as the leader's say whether it would be done.
    private static void Rehearse(MigrationPicture picture, Call call, ImmutableArray<Change> changes)
    {
        foreach (Change change in changes)
        {
            switch (picture.Rehearse(change.Command))
            {
                case Ruling.Refuse refuse:
                    throw new CliException(Refusal.Of(refuse.Code, refuse.Message, refuse.Details));
                case Ruling.Accept { Notes: { IsEmpty: false } notes }:
                    call.Progress(string.Join('\n', notes));
                    break;
            }
        }
    }

    private static string SentenceOf(Change change) =>
        $"{char.ToUpperInvariant(change.Subject[0])}{change.Subject[1..]} {change.Effect}.";

    private static void Print(Call call, List<(Change Change, MigrationReply.Accepted Reply)> done)
    {
        string[] notes = [.. done.SelectMany(one => one.Reply.Notes)];
        call.Print(new Report(
            ["what", "change", "revision", "operation", "notes"],
            [
                .. done.Select(one => new Row(
                    one.Change.Subject, one.Change.Effect, one.Reply.Revision,
                    Values.Some(one.Reply.Operation),
                    one.Reply.Notes.IsEmpty ? null : string.Join(' ', one.Reply.Notes))),
            ])
        {
            Sentence = string.Join('\n', done.Select(one => one.Reply.Operation is ""
                ? SentenceOf(one.Change)
                : $"{SentenceOf(one.Change)} Operation {one.Reply.Operation} is carrying it out.")),
            Note = notes is [] ? null : string.Join('\n', notes),
        });
    }

    private static async Task WaitAsync(
        Call call, MigrationStore store, List<(Change Change, MigrationReply.Accepted Reply)> done,
        CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        long began = time.GetTimestamp();
        string told = "";
        while (true)
        {
            MigrationPicture picture = await store.LookAsync(stop);
            string? missing = done.Select(one => MissingOf(one.Change, one.Reply, picture))
                .FirstOrDefault(text => text is not null);
            if (missing is null)
            {
                if (told is not "")
                {
                    call.Progress("Done.");
                }

                return;
            }

            if (!missing.Equals(told, StringComparison.Ordinal))
            {
                call.Progress(missing);
                told = missing;
            }

            if (time.GetElapsedTime(began) > call.Settings.Timeout)
            {
                throw new CliException(
                    "AO-CLI-9205",
                        $"Still in progress. {missing}", "Check `ao dm status`, or wait longer with --timeout.",
                    ExitCodes.StillGoing);
            }

            await Task.Delay(Limits.EffectPause, time, stop);
        }
    }

    private static string? MissingOf(Change change, MigrationReply.Accepted reply, MigrationPicture picture)
    {
        if (reply.Operation is "")
        {
            return change.WaitsFor(picture);
        }

        OperationView operation = picture.Operation(reply.Operation);
        return operation.State switch
        {
            OperationState.Done => change.WaitsFor(picture),
            OperationState.Failed =>
                throw new CliException(Refusal.Of(operation.Code, operation.Result, operation.Notes)),
            _ => $"Operation {operation.Id} is at step {operation.Step}."
                + (operation.Notes is [.., var last] ? $" {last}" : ""),
        };
    }
}
