using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: renames need no help from the server. Method: the same tests without column names in the binlog, and
/// with one more ALTER before each resume.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RenameBehindAlterContract(FeedServer fixture) : RenameContract(fixture), IAsyncLifetime
{
    public Task InitializeAsync() => Server.ExecuteAsync("SET GLOBAL binlog_row_metadata = DEFAULT");

    public Task DisposeAsync() => Task.CompletedTask;

    private protected override async Task ResumeAsync(Rig rig)
    {
        await PlainServer.AlterAllAsync(Server, "_");
        await base.ResumeAsync(rig);
    }
}
