using System.CommandLine;
using System.Text;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity import</c>. It checks the file, then the hosts check it, and only then is it stored.</summary>
internal sealed class EntityImport : JobVerb
{
    private const int IdsInError = 10;

    private readonly Argument<string> _kind = Required<string>("KIND", "The kind. One of its hosts must run.");
    private readonly Argument<string> _file = Required<string>("FILE", "JSON lines, as from ao entity export.");
    private readonly Option<bool> _replace = Flag("--replace", "Also replaces the states that exist.");
    private readonly Option<bool> _asExported = Flag(
        "--as-exported", "For an unedited export: keeps unknown members, and takes a missing version for 1.");

    public EntityImport()
        : base("import", "Checks all lines of a file, and stores their states for the entities that have none.",
            "ao entity import accounts accounts.jsonl --root /bank/")
    {
        Add(_kind);
        Add(_file);
        Add(_replace);
        Add(_asExported);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string kind = call.Arguments.GetRequiredValue(_kind);
        bool replaces = call.Arguments.GetValue(_replace);
        bool isAsExported = call.Arguments.GetValue(_asExported);
        EntityStoreClient entities = await FindEntitiesAsync(call, etcd, jobs, kind, stop);
        await using FileStream stream = Open(Path.Combine(call.Shell.Folder, call.Arguments.GetRequiredValue(_file)));
        if (!stream.CanSeek)
        {
            throw CliException.Usage("AO-CLI-9003", "FILE is a pipe. Save the lines in a file first.");
        }

        var file = new StateFile(stream, isAsExported);
        int count = Check(file, stop);
        string existing = replaces ? "are replaced" : "stay";
        string preview = $"{ListText.CountOf(count, "state")} will be imported. Those that exist {existing}.";
        if (!await call.ConfirmAsync(Report.One(("kind", kind), ("outcome", "preview"), ("text", preview)), stop))
        {
            return ExitCodes.Done;
        }

        var import = new ImportClient(entities, file);
        try
        {
            await import.CheckAsync(stop);
        }
        catch (JobException failure)
        {
            throw Failure(failure, $"Nothing was imported. {RemedyOf(failure, isAsExported)}");
        }

        try
        {
            await import.StoreAsync(replaces, stop);
        }
        catch (JobException failure)
        {
            string more = failure.IsOutcomeUnknown ? ", and some more may follow when their host runs" : "";
            throw Failure(
                failure,
                $"{import.Imported} of {count} states were imported{more}. Fix the cause, and run the command again.");
        }

        return Print(call, kind, count, import);
    }

    private static FileStream Open(string path)
    {
        try
        {
            return File.OpenRead(path);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw CliException.Usage("AO-CLI-9003", unreadable.Message);
        }
    }

    private static int Check(StateFile file, CancellationToken stop)
    {
        const string Remedy = "Nothing was imported. Fix the file, and run the command again.";
        try
        {
            return file.Check(stop);
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, Remedy);
        }
        catch (DecoderFallbackException)
        {
            throw CliException.Usage("AO-CLI-9003", "FILE is not UTF-8.", Remedy);
        }
    }

    private static string RemedyOf(JobException failedCheck, bool isAsExported) =>
        failedCheck.Code is JobException.HandlerFailedCode && !isAsExported
            ? "Fix the line. If the file is an unedited export of this kind, add --as-exported. If the host has no "
                + $"handler for {EntityOrders.CheckLine}, upgrade it to the release of ao."
            : "Fix the cause, and run the command again.";

    private static CliException Failure(JobException failure, string remedy) =>
        new(failure.Code, failure.Message[failure.Code.Length..].Trim(), remedy);

    private static int Print(Call call, string kind, int count, ImportClient import)
    {
        var report = Report.One(("kind", kind), ("imported", import.Imported), ("skipped", count - import.Imported));
        if (import.Conflicts.Count == 0)
        {
            return call.Print(report with
            {
                Note = import.Imported < count ? "The skipped entities already have the states of their lines." : null,
            });
        }

        call.Print(report.With("conflicts", [.. import.Conflicts]));
        int unnamed = import.Conflicts.Count - IdsInError;
        string ids = ListText.Of(import.Conflicts.Take(IdsInError)) + (unnamed > 0 ? $"; and {unnamed} more" : "");
        throw new CliException(
            "AO-CLI-9134", $"These entities were skipped, because they have another state than their lines: {ids}.");
    }
}
