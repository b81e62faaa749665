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

    private static readonly TimeSpan RetryPeriod = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(500);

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

        MemberAddResponse added = await ReplaceAsync(call, etcd, lost, stop);
        return call.Print(new Report(EtcdMembers.Columns, [EtcdMembers.Row(added.Member)])
        {
            Message = added,
            Note = "Start it with an empty data folder. etcd itself also needs --initial-cluster-state existing.",
        });
    }

    // The removal erases the member's name and URLs, so a second run could not complete what this one leaves.
    private static async Task<MemberAddResponse> ReplaceAsync(
        Call call, IEtcdClient etcd, EtcdMember lost, CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        long start = time.GetTimestamp();
        try
        {
            while (true)
            {
                try
                {
                    return await RunRemainingStepsAsync(etcd, lost, stop);
                }
                catch (EtcdException failure) when (failure.Class is not ErrorClass.Permanent
                    && time.GetElapsedTime(start) < RetryPeriod + call.Settings.Timeout)
                {
                    await Task.Delay(RetryPause, time, stop);
                }
            }
        }
        catch (Exception failure) when (failure is EtcdException or OperationCanceledException)
        {
            call.Progress("If the member list now lacks both the member and its successor, run: ao store member add "
                + $"{lost.Name} --peer-urls {string.Join(',', lost.PeerURLs)}");
            throw;
        }
    }

    private static async Task<MemberAddResponse> RunRemainingStepsAsync(
        IEtcdClient etcd, EtcdMember lost, CancellationToken stop)
    {
        MemberListResponse all = await etcd.Cluster.MemberListAsync(cancellationToken: stop);
        if (all.Members.Any(member => member.ID == lost.ID))
        {
            await etcd.Cluster.MemberRemoveAsync(lost.ID, cancellationToken: stop);
        }
        else if (all.Members.FirstOrDefault(member => member.PeerURLs.Any(lost.PeerURLs.Contains)) is { } successor)
        {
            return new MemberAddResponse { Header = all.Header, Member = successor, Members = { all.Members } };
        }

        var request = new MemberAddRequest { PeerURLs = { lost.PeerURLs }, IsLearner = lost.IsLearner };
        return await etcd.Cluster.MemberAddAsync(request, cancellationToken: stop);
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
