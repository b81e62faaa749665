using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using EtcdMember = ActorOrchestrator.Etcd.Protocol.Member;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store member replace</c>.</summary>
/// <remarks>The new member votes at once, so that nobody has to wait and promote it. That risks nothing: its URLs are
/// known to work, and the others have had to do without the old one already.</remarks>
internal sealed class StoreMemberReplace : Verb
{
    private const string Refused = "AO-CLI-9129";

    private readonly Argument<string> _member =
        Required<string>("MEMBER", "The member's id or name, as shown by ao store member list.");

    public StoreMemberReplace()
        : base(
            "replace", "Lets a member that lost its data folder rejoin with the same command line.",
            "ao store member replace n3") => Add(_member);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        MemberListResponse all = await etcd.Cluster.MemberListAsync(cancellationToken: stop);
        EtcdMember lost = EtcdMembers.Find(all, call.Arguments.GetRequiredValue(_member));
        if (!lost.IsLearner && all.Members.Count(member => !member.IsLearner) < 3)
        {
            throw new CliException(Refused, "The cluster has fewer than three voting members.");
        }

        if (await AnswersAsync(etcd, lost, stop))
        {
            throw new CliException(Refused, $"Member {EtcdMembers.Id(lost.ID)} is running.");
        }

        var preview = new Report(EtcdMembers.Columns, [EtcdMembers.Row(lost)])
        {
            Note = "It will be removed, and added again as a new member. Its old data folder can never be used again.",
        };
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        await etcd.Cluster.MemberRemoveAsync(lost.ID, cancellationToken: stop);
        MemberAddResponse added = await AddAsync(call, etcd, lost, stop);
        return call.Print(new Report(EtcdMembers.Columns, [EtcdMembers.Row(added.Member)])
        {
            Document = EtcdJson.Of(added),
            Note = "Start it with an empty data folder. etcd itself also needs --initial-cluster-state existing.",
        });
    }

    private static async Task<MemberAddResponse> AddAsync(
        Call call, IEtcdClient etcd, EtcdMember lost, CancellationToken stop)
    {
        try
        {
            var request = new MemberAddRequest { PeerURLs = { lost.PeerURLs }, IsLearner = lost.IsLearner };
            return await etcd.Cluster.MemberAddAsync(request, cancellationToken: stop);
        }
        catch (Exception failure) when (failure is EtcdException or OperationCanceledException)
        {
            call.Progress("The member was removed. If the member list lacks its successor, run: ao store member add "
                + $"{lost.Name} --peer-urls {string.Join(',', lost.PeerURLs)}");
            throw;
        }
    }

    // Only the configured endpoints are asked: the login must not go to addresses that a member list names.
    private static async Task<bool> AnswersAsync(IEtcdClient etcd, EtcdMember member, CancellationToken stop)
    {
        StatusResponse?[] answers = await Task.WhenAll(etcd.Status.Endpoints.Select(one => AskAsync(one.Endpoint)));
        return answers.Any(status => status?.Header.MemberId == member.ID || status?.Leader == member.ID);

        async Task<StatusResponse?> AskAsync(EtcdEndpoint endpoint)
        {
            try
            {
                var once = new CallOptions { Endpoint = endpoint, Repeat = RepeatRule.Never };
                return await etcd.Maintenance.StatusAsync(once, stop);
            }
            catch (EtcdException silent) when (silent.Class is not ErrorClass.Permanent)
            {
                return null;
            }
        }
    }
}
