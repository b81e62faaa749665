using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary>What the verbs of <c>ao job</c>, <c>ao inbox</c> and <c>ao schedule</c> share. They need etcd, and no
/// member.</summary>
internal abstract class JobVerb(string name, string what, string example) : Verb(name, what, example)
{
    /// <summary>The code for a job, kind or member that is not there.</summary>
    protected const string Unknown = "AO-JOB-0301";

    /// <summary>The noun with its verbs.</summary>
    public static Command Tree() => new("job", "Lists, inspects and controls the jobs of an application.")
    {
        new JobListVerb(), new JobShow(), new JobPause(), new JobResume(), new JobMove(), new JobRestart(),
        new JobReset(), new JobDelete(), new JobCordon(isCordoned: true), new JobCordon(isCordoned: false),
    };

    /// <inheritdoc/>
    public sealed override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        call = await call.WithFoundRootAsync(etcd, RootFinder.HasJobsAsync, stop);
        return await RunAsync(call, etcd, new JobClient(etcd, call.Settings.Root), stop);
    }

    /// <summary>Tells a wrong root from an application that has no jobs now: each of its processes has a key there.
    /// </summary>
    /// <exception cref="CliException">AO-JOB-0301: there is no trace of jobs.</exception>
    protected static async Task RequireRootAsync(Call call, IEtcdClient etcd, CancellationToken stop)
    {
        KeyPrefix root = call.Settings.Root;
        if (!await RootFinder.HasJobsAsync(etcd, root.Text, stop))
        {
            throw new CliException(
                Unknown, $"Under {root} there is neither a job nor a process that runs jobs.",
                RootFinder.RemedyOf(await RootFinder.FindAsync(etcd, RootFinder.HasJobsAsync, stop))
                ?? "Name the application's root with --root: /NAME/ for the orchestrator NAME, "
                + "unless it has set Root.");
        }
    }

    /// <exception cref="CliException">AO-JOB-0301: there is no such kind of entities.</exception>
    protected static async Task<EntityStoreClient> FindEntitiesAsync(
        Call call, IEtcdClient etcd, JobClient jobs, string kind, CancellationToken stop)
    {
        if (await jobs.FindEntitiesAsync(kind, stop) is { } entities)
        {
            return entities;
        }

        await RequireRootAsync(call, etcd, stop);
        throw new CliException(
            Unknown, $"There are no entities of the kind {kind} under {call.Settings.Root}.", "Run `ao entity list`.");
    }

    /// <summary>An empty list must not come of a misspelt root or kind.</summary>
    protected static async Task RequireKindAsync(
        Call call, IEtcdClient etcd, JobClient jobs, string? kind, CancellationToken stop)
    {
        if (!(await jobs.ListPageAsync(kind, limit: 1, after: null, stop)).IsEmpty)
        {
            return;
        }

        await RequireRootAsync(call, etcd, stop);
        if (kind is not null && await jobs.ListAsync(kind: null, stop) is [_, ..] others)
        {
            string kinds = string.Join(", ", others.Select(job => job.Kind).Distinct(StringComparer.Ordinal));
            throw new CliException(
                Unknown, $"There is no job of the kind {kind} under {call.Settings.Root}.", $"Use one of {kinds}.");
        }
    }

    protected abstract Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop);
}

/// <summary>A verb about one job.</summary>
internal abstract class OneJobVerb : JobVerb
{
    private readonly Argument<string> _kind =
        Required<string>("KIND", "The kind, as in AddJobs or AddEntities; or KIND/ID, as alerts name a job.");

    private readonly Argument<string?> _id = Optional<string?>("ID", "The id, unless it follows the kind.");

    protected OneJobVerb(string name, string what, string example)
        : base(name, what, example)
    {
        Add(_kind);
        Add(_id);
    }

    // A sentence may have several lines, and an id must not add one.
    protected static string Line(string text) => UserText.Escape(text);

    protected static Report ReportOf(JobStatus job, string outcome, string text) => Report.One(
        ("kind", job.Kind), ("id", job.Id), ("state", Values.Word(job.State)), ("member", job.Member),
        ("outcome", outcome), ("text", text));

    protected static Report ReportOf(string kind, string id, string outcome, string text) =>
        Report.One(("kind", kind), ("id", id), ("outcome", outcome), ("text", text));

    /// <exception cref="CliException">AO-JOB-0301: there is no such job.</exception>
    protected async Task<JobStatus> FindAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (string kind, string id) = NameOf(call.Arguments);
        return await jobs.GetStatusAsync(kind, id, stop) ?? throw await NoSuchJobAsync(call, etcd, kind, id, stop);
    }

    /// <exception cref="CliException">AO-JOB-0301: there is no such job.</exception>
    protected async Task<InboxStatus> FindInboxAsync(
        Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (string kind, string id) = NameOf(call.Arguments);
        return await jobs.GetAnyInboxAsync(kind, id, stop) ?? throw await NoSuchJobAsync(call, etcd, kind, id, stop);
    }

    /// <summary>The value of an argument that follows the job. After KIND/ID, the parser takes it for the ID.</summary>
    protected string? ValueAfterJob(ParseResult arguments, Argument<string?> next)
    {
        if (!IsOneWord(arguments))
        {
            return arguments.GetValue(next);
        }

        return arguments.GetValue(next) is { } extra ? throw Unexpected(extra) : arguments.GetValue(_id);
    }

    /// <returns>Null if the kind is empty, or comes with an id.</returns>
    protected string? KindAlone(ParseResult arguments)
    {
        string kind = arguments.GetRequiredValue(_kind);
        return kind is "" || IsOneWord(arguments) || arguments.GetValue(_id) is not null ? null : kind;
    }

    private static async Task<CliException> NoSuchJobAsync(
        Call call, IEtcdClient etcd, string kind, string id, CancellationToken stop)
    {
        await RequireRootAsync(call, etcd, stop);
        return new CliException(Unknown, $"There is no job {kind}/{id} under {call.Settings.Root}.");
    }

    // A kind has no slash; an id may have several.
    private bool IsOneWord(ParseResult arguments) =>
        arguments.GetRequiredValue(_kind).Contains('/', StringComparison.Ordinal);

    protected (string Kind, string Id) NameOf(ParseResult arguments)
    {
        (string kind, string? id) = (arguments.GetRequiredValue(_kind), arguments.GetValue(_id));
        if (IsOneWord(arguments))
        {
            bool takesMoreArguments = Arguments[^1] != _id;
            if (id is not null && !takesMoreArguments)
            {
                throw Unexpected(id);
            }

            string[] parts = kind.Split('/', 2);
            (kind, id) = (parts[0], parts[1]);
        }

        return (kind, id) switch
        {
            (_, null) => throw Usage("ID is missing."),
            ("", _) or (_, "") => throw Usage("KIND and ID may not be empty."),
            _ => (kind, id),
        };
    }

    private CliException Unexpected(string word) => Usage($"Unexpected argument '{word}'.");

    protected CliException Usage(string message) =>
        CliException.Usage("AO-CLI-9003", message, $"For example `{Example}`.");
}
