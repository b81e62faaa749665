using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Contracts;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity list</c>.</summary>
internal sealed class EntityList : JobVerb
{
    private const int DefaultPageSize = 100;
    private const int MaxPageSize = 10_000;

    private readonly Argument<string?> _kind = Optional<string?>("KIND", "Lists the ids of this kind.");
    private readonly Option<long> _pageSize = Number("--page-size", "The number of ids: 1 to 10,000. Default: 100.");
    private readonly Option<string?> _after = Value<string?>("--after", "Lists the ids after this one.", "ID");

    public EntityList()
        : base("list", "Lists the ids of a kind; or all kinds, and then exits with 5 if there is a dead letter.",
            "ao entity list accounts --root /bank/")
    {
        Add(_kind);
        Add(_pageSize);
        Add(_after);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        long? size = call.Arguments.GetResult(_pageSize) is null ? null : call.Arguments.GetValue(_pageSize);
        string? after = call.Arguments.GetValue(_after);
        string? kind = call.Arguments.GetValue(_kind);
        if (size is < 1 or > MaxPageSize || (kind is null && (size, after) is not (null, null)))
        {
            throw CliException.Usage(
                "AO-CLI-9003", "A page needs a KIND, and has 1 to 10,000 ids.", $"For example `{Example}`.");
        }

        if (kind is null)
        {
            await RequireRootAsync(call, etcd, stop);
            return await ListKindsAsync(call, jobs, stop);
        }

        EntityStoreClient entities = await FindEntitiesAsync(call, etcd, jobs, kind, stop);
        int limit = (int)(size ?? DefaultPageSize);
        ImmutableArray<string> ids = await entities.ListPageAsync(limit + 1, after, stop);
        return call.Print(new Report(["id"], [.. ids.Take(limit).Select(id => new Row(id))])
        {
            Note = ids.Length > limit
                ? $"For the next page, use --after {UserText.Escape(ids[limit - 1])}"
                : "This is the last page.",
        });
    }

    private static async Task<int> ListKindsAsync(Call call, JobClient jobs, CancellationToken stop)
    {
        ImmutableArray<EntityKindInfo> kinds = await EntityRoutes.ReadKindsAsync(jobs, stop);
        List<Row> rows = [];
        foreach (EntityKindInfo kind in kinds)
        {
            long count = await new EntityStoreClient(jobs.Inboxes, kind.Kind).CountAsync(stop);
            rows.Add(new Row(kind.Kind, count, kind.Partitions, kind.Commands, kind.DeadLetters));
        }

        call.Print(new Report(["kind", "entities", "partitions", "commands", "deadLetters"], [.. rows])
        {
            Note = kinds.IsEmpty ? "There are no entities." : null,
        });
        return kinds.Any(kind => kind.DeadLetters > 0) ? ExitCodes.Unhealthy : ExitCodes.Done;
    }
}
