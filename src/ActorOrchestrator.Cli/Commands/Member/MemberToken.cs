using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Member;

/// <summary><c>ao member token</c>: for programs that call members without <c>ao</c>.</summary>
internal sealed class MemberToken : Verb
{
    private readonly Option<bool> _renew = Flag("--renew",
        "Creates a new token; the old token stops working within seconds.");

    public MemberToken()
        : base("token",
            "Shows the bearer token for remote calls to the members' HTTP API.", "ao member token -o plain") =>
        Add(_renew);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        var token = new ApiToken(etcd, call.Settings.Root);
        if (!call.Arguments.GetValue(_renew))
        {
            return call.Print(Report.One(
                ("token", call.Settings.DryRun ? await token.FindAsync(stop) : await token.ReadAsync(stop))));
        }

        var preview = Report.One(("key", token.Key), ("change", "Programs that use the old token will be refused."));
        return await call.ConfirmAsync(preview, stop)
            ? call.Print(Report.One(("token", await token.RenewAsync(stop))))
            : ExitCodes.Done;
    }
}
