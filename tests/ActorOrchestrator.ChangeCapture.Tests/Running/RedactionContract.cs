using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>Goal: what a database quotes of a reference is hidden. Method: a real server refuses a login.</summary>
public sealed class RedactionContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    [Theory]
    [InlineData(1)]
    [InlineData(30)]
    public async Task A_user_that_the_database_refuses_is_not_quoted_even_in_part(int repeats)
    {
        await fixture.Server.ExecuteAsync("CREATE USER IF NOT EXISTS sesame IDENTIFIED BY 'Another-pa55word'");
        await using Rig rig = await Rig.StartAsync(null);
        var feed = FeedDefinition.Parse(
            $"name: f\nsource: {{ type: mysql, hosts: '{fixture.Server.Host}:{fixture.Server.Port}', "
            + "user: '${env:U}' }\ntables: [s.t]\nsink: { type: memory }");
        var probe = new FeedProbe(
            new CaptureScope(new FeedKeys("default"), rig.Etcd, RealTime.Clock),
            feed.Resolve(_ => string.Concat(Enumerable.Repeat("sesame", repeats))));

        string findings = string.Join('\n', await probe.CheckAsync(default));
        FeedException failure = await Assert.ThrowsAsync<FeedException>(() => probe.RoutesAsync(default));

        // For an account that does not exist, a server pretends to want the login method of any other.
        Assert.Matches(repeats == 1 ? @"\$\{env:U\}" : @"\$\{env:U\}|login method", findings);
        Assert.DoesNotContain("sesame", $"{findings} {failure}", StringComparison.Ordinal);
    }
}
