using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Hosting;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard;

/// <summary>Finds out what a dashboard shows.</summary>
internal static class Subjects
{
    /// <summary>The member of this process. Its orchestrator need not have started.</summary>
    public static OwnMember OwnOf(IServiceProvider services, WebOptions options)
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
    public static Subject Of(IEtcdClient etcd, KeyPrefix root, WebOptions options) =>
        Of(etcd, root, new OrchestratorOptions(), options);

    /// <summary>The cluster. An orchestrator has to have started.</summary>
    public static Subject Of(IServiceProvider services, WebOptions options)
    {
        if (options.Root is { } root)
        {
            return Of(services.GetRequiredService<IEtcdClient>(), KeyPrefix.Of(root), options);
        }

        OrchestratorDirectory directory = services.GetRequiredService<OrchestratorDirectory>();
        Context.OrchestratorSetting setting = directory.Require(NameOf(directory, options)).Setting;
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

    private static string? NameOf(OrchestratorDirectory directory, WebOptions options) =>
        options.Orchestrator ?? directory.Names.FirstOrDefault();

    private static Subject Of(IEtcdClient etcd, KeyPrefix root, OrchestratorOptions members, WebOptions options)
    {
        var reserved = new ReservedKeys(root, members.Advanced.ReservedPath);
        KeyPrefix[] moduleRoots = [.. options.Modules.Select(module => module.RootOf(root)).OfType<KeyPrefix>()];
        KeyPrefix[] companions = options.HasCompanion ? [.. moduleRoots.Where(other => other != root)] : [];
        string[] wanted =
        [
            root.Text, .. members.Reactors.Select(reactor => reactor.Prefix.Text), .. options.KeyPrefixes,
            .. moduleRoots.Select(moduleRoot => moduleRoot.Text),
        ];
        string[] prefixes = [.. wanted.OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        return new Subject
        {
            Etcd = etcd,
            Root = root,
            ReservedPath = members.Advanced.ReservedPath,
            Election = KeyRange.Prefix($"{members.Election ?? reserved.Election}/"),
            MembersPath = members.Advanced.Members ?? reserved.Members,
            Resigned = reserved.Resigned.Bytes,
            Codec = members.Advanced.MemberCodec,
            Modules = options.Modules,
            Companion = companions is [var companion, ..] ? Of(etcd, companion, new WebOptions()) : null,
            KeyPrefixes =
            [
                .. prefixes.Where((prefix, index) =>
                        !prefixes.Take(index).Any(outer => prefix.StartsWith(outer, StringComparison.Ordinal)))
                    .Select(ByteString.CopyFromUtf8),
            ],
        };
    }
}
