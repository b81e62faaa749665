using System.Text.Json.Serialization;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Checking;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard;

/// <summary>Adds the sources, workers, tasks and locks of a migration cluster to the dashboard.</summary>
internal sealed class TasksModule(DashboardOptions options) : IWebModule
{
    private static readonly Lazy<ImmutableDictionary<string, AoError>> KnownErrors =
        new(() => ErrorIndex.ByCode(ErrorIndex.Of(typeof(CommandCheck).Assembly)));

    public Area Area => Area.Task;

    public JsonSerializerContext Json => ModuleJson.Default;

    public ImmutableDictionary<string, string> ParameterDescriptions { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["check"] = "False does not connect to the servers; use it when only the workers can reach them.",
            ["execute"] = "Optimistic locks: true executes the DDLs, false skips them.",
            ["force"] = "Pessimistic locks: true removes the lock even if no source executes the DDLs.",
            ["lock"] = "The id of a lock.",
            ["move"] = "source=worker; can be repeated.",
            ["operation"] = "The id of an operation.",
            ["removeMeta"] = "True discards the checkpoints of earlier runs.",
            ["source"] = "The id of a source. When a pessimistic lock is unlocked, the one that executes the DDLs.",
            ["subject"] = "Only entries about this subject, such as source:s1.",
            ["table"] = "Optimistic locks: the waiting table, such as `db`.`t`.",
            ["worker"] = "The name of a worker.",
        }.ToImmutableDictionary(StringComparer.Ordinal);

    /// <summary>The migration cluster that is shown for a root; null if there is none.</summary>
    public MigrationOptions? OptionsOf(KeyPrefix clusterRoot)
    {
        string? name = ModuleSubjects.TaskClusterOf(clusterRoot, options.ShowsTasksAndFeeds);
        return options.Migration ?? (name is null ? null : new MigrationOptions { Cluster = name });
    }

    public KeyPrefix? RootOf(KeyPrefix clusterRoot) =>
        OptionsOf(clusterRoot) is { } migration ? DmKeys.Of(migration.Cluster).Root : null;

    public void Map(RouteGroupBuilder api)
    {
        MigrationRoutes.Map(Group(""));
        TaskRoutes.Map(Group("/tasks"));
        MigrationCommandRoutes.Map(Group(""));
        MigrationFileRoutes.Map(Group(""));

        RouteGroupBuilder Group(string prefix) => api.MapGroup(prefix).WithTags("Migration");
    }

    public ModuleReader CreateReader(Subject subject, TimeProvider time)
    {
        var tasks = new TasksWorkload(subject.Etcd, OptionsOf(subject.Root)!, time);
        return async (before, revision, stop) =>
            MigrationViews.Of(await tasks.ReadPictureAsync(revision, stop), (MigrationLook?)before);
    }

    public ClusterInfo AddCounts(ClusterInfo cluster, Look look)
    {
        MigrationCounts counts = look.Migration.Value is { } now
            ? new(now.Sources.Length, now.Picture.View.Workers.Length, now.Tasks.Length, now.Locks.Length)
            : new(0, 0, 0, 0);
        return cluster with { Migration = counts };
    }

    public ImmutableArray<string> SecretWordsOf(ByteString key) => [];

    public AoError? FindError(string code) => KnownErrors.Value.GetValueOrDefault(code);
}
