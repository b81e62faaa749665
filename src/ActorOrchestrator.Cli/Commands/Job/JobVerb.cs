using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary>What the verbs of <c>ao job</c> share. They need etcd, and no member.</summary>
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

    protected abstract Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop);
}

/// <summary>A verb about one job.</summary>
internal abstract class OneJobVerb : JobVerb
{
    private readonly Argument<string> _kind = Required<string>("KIND", "The kind, as it was named in AddJobs.");
    private readonly Argument<string> _id = Required<string>("ID", "The id of the job.");

    protected OneJobVerb(string name, string what, string example)
        : base(name, what, example)
    {
        Add(_kind);
        Add(_id);
    }

    // A sentence may have several lines, and an id must not add one.
    protected static string Line(string text) => Escapes.Controls(text);

    protected static Report ReportOf(JobStatus job, string outcome, string text) => Report.One(
        ("kind", job.Kind), ("id", job.Id), ("state", Values.Word(job.State)), ("member", job.Member),
        ("outcome", outcome), ("text", text));

    /// <exception cref="CliException">AO-JOB-0301: there is no such job.</exception>
    protected async Task<JobStatus> FindAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (string kind, string id) = (call.Arguments.GetRequiredValue(_kind), call.Arguments.GetRequiredValue(_id));
        if (kind is "" || id is "")
        {
            throw CliException.Usage("AO-CLI-9003", "KIND and ID may not be empty.", $"For example `{Example}`.");
        }

        if (await jobs.GetStatusAsync(kind, id, stop) is { } job)
        {
            return job;
        }

        await RequireRootAsync(call, etcd, stop);
        throw new CliException(Unknown, $"There is no job {kind}/{id} under {call.Settings.Root}.");
    }
}
