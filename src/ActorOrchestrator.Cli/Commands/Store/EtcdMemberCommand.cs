using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;
using EtcdMember = ActorOrchestrator.Etcd.Protocol.Member;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>A verb that changes a member of etcd: it shows it, asks if it must, and does it.</summary>
internal abstract class EtcdMemberCommand : Verb
{
    private readonly Argument<string> _member =
        Required<string>("MEMBER", "The member's id or name, as shown by ao store member list.");

    protected EtcdMemberCommand(string name, string what, string example)
        : base(name, what, example) => Add(_member);

    /// <summary>What will change, if that must be confirmed; null if it is harmless.</summary>
    protected virtual string? Asks => null;

    /// <summary>What has become of it, such as <c>is removed</c>.</summary>
    protected abstract string Outcome { get; }

    /// <summary>Does it.</summary>
    /// <returns>What etcd answers.</returns>
    protected abstract Task<IMessage> ChangeAsync(Call call, IEtcdClient etcd, ulong id, CancellationToken stop);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        MemberListResponse all = await etcd.Cluster.MemberListAsync(cancellationToken: stop);
        EtcdMember member = EtcdMembers.Find(all, call.Arguments.GetRequiredValue(_member));
        var preview = new Report(EtcdMembers.Columns, [EtcdMembers.Row(member)]) { Note = Asks ?? Description };
        if ((Asks is not null || call.Settings.DryRun) && !await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        IMessage answer = await ChangeAsync(call, etcd, member.ID, stop);
        string id = EtcdMembers.Id(member.ID);
        return call.Print(Report.One(("id", id), ("outcome", Outcome)) with
        {
            Message = answer,
            Sentence = $"Member {id} {Outcome}.",
        });
    }
}
