using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Hosting;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard;

/// <summary>Finds out what a dashboard shows.</summary>
internal static class Subjects
{
    /// <summary>The member of this process. Its orchestrator need not have started.</summary>
    public static OwnMember OwnOf(IServiceProvider services, DashboardOptions options)
    {
        OwnMember own = OwnOf(services, NameOf(services.GetRequiredService<OrchestratorDirectory>(), options));
        if (options.Twin is var (name, _))
        {
            own.Twin = OwnOf(services, name);
            own.Twin.Twin = own;
        }

        return own;
    }

    /// <summary>A cluster with the default options of its members, as <c>ao</c> sees it from outside.</summary>
    /// <param name="etcd">It is not disposed of.</param>
    /// <param name="root">Of the cluster.</param>
    /// <param name="showsTasksAndFeeds">See <see cref="DashboardOptions.ShowsTasksAndFeeds"/>.</param>
    public static Subject Of(IEtcdClient etcd, KeyPrefix root, bool showsTasksAndFeeds) =>
        Of(etcd, root, new OrchestratorOptions(), new DashboardOptions { ShowsTasksAndFeeds = showsTasksAndFeeds });

    /// <summary><c>/cdc/NAME/</c> for <c>/dm/NAME/</c>, and the reverse; null for other roots.</summary>
    public static KeyPrefix? CompanionOf(KeyPrefix root) =>
        (ClusterOf(root, "/dm/"), ClusterOf(root, FeedKeys.Above)) switch
        {
            ({ } name, _) => new FeedKeys(name).Root,
            (_, { } name) => DmKeys.Of(name).Root,
            _ => null,
        };

    /// <summary>The cluster. An orchestrator has to have started.</summary>
    public static Subject Of(IServiceProvider services, DashboardOptions options)
    {
        if (options.Root is { } root)
        {
            return Of(
                services.GetRequiredService<IEtcdClient>(), KeyPrefix.Of(root), new OrchestratorOptions(), options);
        }

        OrchestratorDirectory directory = services.GetRequiredService<OrchestratorDirectory>();
        Running.Context.OrchestratorSetting setting = directory.Require(NameOf(directory, options)).Setting;
        return Of(setting.Etcd, setting.Root, setting.Options, options) with
        {
            Own = services.GetRequiredService<OwnMember>(),
        };
    }

    private static OwnMember OwnOf(IServiceProvider services, string? name)
    {
        OrchestratorDirectory directory = services.GetRequiredService<OrchestratorDirectory>();
        IOrchestrator orchestrator = name is not null && directory.Names.Contains(name, StringComparer.Ordinal)
            ? services.GetRequiredKeyedService<IOrchestrator>(name)
            : new OrchestratorOfSystem(name, directory);

        // The first events of an orchestrator can come before the directory lists it.
        return new OwnMember(
            orchestrator,
            () => (orchestrator as Orchestrator ?? directory.Require(name)).Setting.MemberId,
            services.GetRequiredService<IHostApplicationLifetime>().StopApplication);
    }

    private static string? NameOf(OrchestratorDirectory directory, DashboardOptions options) =>
        options.Orchestrator ?? directory.Names.FirstOrDefault();

    private static Subject Of(IEtcdClient etcd, KeyPrefix root, OrchestratorOptions members, DashboardOptions options)
    {
        var reserved = new ReservedKeys(root, members.ReservedPath);
        (string? ofTasks, string? ofFeeds) = (ClusterOf(root, "/dm/"), ClusterOf(root, FeedKeys.Above));
        if (options.ShowsTasksAndFeeds)
        {
            ofTasks = ofFeeds = ofTasks ?? ofFeeds;
        }

        MigrationOptions? migration = options.Migration
            ?? (ofTasks is null ? null : new MigrationOptions { Cluster = ofTasks, SecretKey = options.SecretKey });
        string? feeds = options.FeedCluster ?? ofFeeds;
        string?[] wanted =
        [
            root.Text, .. members.Reactors.Select(reactor => reactor.Prefix.Text), .. options.KeyPrefixes,
            migration is null ? null : DmKeys.Of(migration.Cluster).Root.Text,
            feeds is null ? null : new FeedKeys(feeds).Root.Text,
        ];
        string[] prefixes = [.. wanted.OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        return new Subject
        {
            Etcd = etcd,
            Root = root,
            ReservedPath = members.ReservedPath,
            Election = KeyRange.Prefix($"{members.Election ?? reserved.Election}/"),
            MembersPath = members.Members ?? reserved.Members,
            Resigned = reserved.Resigned.Bytes,
            Codec = members.MemberCodec,
            Migration = migration,
            FeedCluster = feeds,
            Companion = options.ShowsTasksAndFeeds && CompanionOf(root) is { } other
                ? Of(etcd, other, showsTasksAndFeeds: false)
                : null,
            KeyPrefixes =
            [
                .. prefixes.Where((prefix, index) =>
                        !prefixes.Take(index).Any(outer => prefix.StartsWith(outer, StringComparison.Ordinal)))
                    .Select(ByteString.CopyFromUtf8),
            ],
        };
    }

    /// <summary>The NAME of a root that is <paramref name="above"/> and NAME and a slash; else null.</summary>
    private static string? ClusterOf(KeyPrefix root, string above) =>
        root.Text.StartsWith(above, StringComparison.Ordinal) && root.Text[above.Length..] is [not '-', ..] rest
        && rest[..^1] is { Length: > 0 and < 64 } name
        && name.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '-')
            ? name
            : null;
}
