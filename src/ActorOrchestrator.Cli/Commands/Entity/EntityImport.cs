using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity import</c>. It reads its file twice, so that a bad line changes nothing.</summary>
internal sealed class EntityImport : JobVerb
{
    private const int StatesAtOnce = 200;

    private readonly Argument<string> _kind = Required<string>("KIND", "The kind. One of its hosts must run.");
    private readonly Argument<string> _file = Required<string>("FILE", "JSON lines, as from ao entity export.");
    private readonly Option<bool> _replace = Flag("--replace", "Also replaces the states that exist.");

    public EntityImport()
        : base("import", "Stores the states of a file for the entities that have none.",
            "ao entity import accounts accounts.jsonl --root /bank/")
    {
        Add(_kind);
        Add(_file);
        Add(_replace);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string kind = call.Arguments.GetRequiredValue(_kind);
        bool replaces = call.Arguments.GetValue(_replace);
        EntityStoreClient entities = await FindEntitiesAsync(call, etcd, jobs, kind, stop);
        await using FileStream file = Open(Path.Combine(call.Shell.Folder, call.Arguments.GetRequiredValue(_file)));
        int count = await CountAsync(file, stop);
        string existing = replaces ? "are replaced" : "stay";
        string preview = $"{ListText.CountOf(count, "state")} will be imported. Those that exist {existing}.";
        if (!await call.ConfirmAsync(Report.One(("kind", kind), ("outcome", "preview"), ("text", preview)), stop))
        {
            return ExitCodes.Done;
        }

        int imported = 0;
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = StatesAtOnce, CancellationToken = stop };
        try
        {
            await Parallel.ForEachAsync(ReadAsync(file, stop), parallel, async (line, _) =>
            {
                if (await entities.Repairs.ImportAsync(line.Id, line.State, replaces, stop))
                {
                    Interlocked.Increment(ref imported);
                }
            });
        }
        catch (JobException failure)
        {
            string more = failure.IsOutcomeUnknown ? ", and some more may follow when their host runs" : "";
            throw new CliException(
                failure.Code, failure.Message[failure.Code.Length..].Trim(),
                $"{imported} of {count} states were imported{more}. Fix the cause, and run the command again.");
        }

        return call.Print(Report.One(("kind", kind), ("imported", imported), ("skipped", count - imported)) with
        {
            Note = imported < count ? "The skipped entities have a state. --replace overwrites it." : null,
        });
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

    private static async Task<int> CountAsync(FileStream file, CancellationToken stop)
    {
        if (!file.CanSeek)
        {
            throw CliException.Usage("AO-CLI-9003", "FILE is a pipe. Save the lines in a file first.");
        }

        HashSet<string> ids = new(StringComparer.Ordinal);
        await foreach ((string id, _, int number) in ReadAsync(file, stop))
        {
            if (!ids.Add(id))
            {
                throw BadLine(number, $"An earlier line has the id {id} too.");
            }
        }

        return ids.Count;
    }

    private static async IAsyncEnumerable<(string Id, byte[] State, int Number)> ReadAsync(
        FileStream file, [EnumeratorCancellation] CancellationToken stop)
    {
        file.Position = 0;
        using var lines = new StreamReader(file, new UTF8Encoding(false, throwOnInvalidBytes: true), leaveOpen: true);
        for (int number = 1; ; number++)
        {
            (string Id, byte[] State)? parsed;
            try
            {
                if (await lines.ReadLineAsync(stop) is not { } line)
                {
                    yield break;
                }

                parsed = string.IsNullOrWhiteSpace(line) ? null : StateLines.Parse(line);
            }
            catch (FormatException wrong)
            {
                throw BadLine(number, wrong.Message);
            }
            catch (DecoderFallbackException)
            {
                throw CliException.Usage("AO-CLI-9003", "FILE is not UTF-8, so nothing was imported.");
            }

            if (parsed is var (id, state))
            {
                yield return (id, state, number);
            }
        }
    }

    private static CliException BadLine(int number, string reason) =>
        CliException.Usage("AO-CLI-9003", $"Line {number} is not valid, so nothing was imported. {reason}");
}
