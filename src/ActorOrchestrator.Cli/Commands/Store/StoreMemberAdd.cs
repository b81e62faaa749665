using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using EtcdMember = ActorOrchestrator.Etcd.Protocol.Member;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store member add</c>.</summary>
internal sealed class StoreMemberAdd : Verb
{
    private readonly Argument<string> _name = Required<string>("NAME", "The new member's --name.");
    private readonly PeerUrls _urls;
    private readonly Option<bool> _learner = Flag("--learner", "Adds a non-voting member that can be promoted later.");

    public StoreMemberAdd()
        : base("add", "Adds a member to etcd; start the member afterwards.",
            "ao store member add n2 --peer-urls http://db2:2380 --learner")
    {
        Add(_name);
        _urls = new PeerUrls(this);
        Add(_learner);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_name);
        var request = new MemberAddRequest
        {
            PeerURLs = { _urls.Read(call.Arguments) },
            IsLearner = call.Arguments.GetValue(_learner),
        };
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(
                ("name", name), ("peerUrls", string.Join(',', request.PeerURLs)), ("isLearner", request.IsLearner)));
        }

        await using IEtcdClient etcd = call.Connect();
        MemberAddResponse added = await etcd.Cluster.MemberAddAsync(request, cancellationToken: stop);
        return call.Print(new Report(EtcdMembers.Columns, [EtcdMembers.Row(added.Member)])
        {
            Message = added,
            Note = $"Start it with --name {name} --initial-cluster-state existing --initial-cluster "
                + string.Join(',', added.Members.SelectMany(member => Entries(member, name))),
        });
    }

    // Only the new one has no name yet.
    private static IEnumerable<string> Entries(EtcdMember member, string name) =>
        member.PeerURLs.Select(url => $"{(member.Name is "" ? name : member.Name)}={url}");
}
