using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Scheduling;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: no password stays in plaintext, or under a secret that is being replaced.
/// Method: a master on a store in memory, whose commands come unencrypted as from a release without a key.
/// </summary>
public sealed class EncryptionTests
{
    private static readonly string Old = new('1', 64), New = new('2', 64);

    [Fact]
    public void The_leader_encrypts_what_was_stored_in_plaintext_and_follows_a_new_secret()
    {
        SchedulingBench bench = BenchWithTask();
        Assert.Equal([null], KeyIdsOf(bench));

        Lead(bench, Old);
        Assert.Equal([SecretKey.Parse(Old).Id], KeyIdsOf(bench));
        Lead(bench, $"{Old}\n{New}");
        Assert.Equal([SecretKey.Parse(Old).Id], KeyIdsOf(bench));
        Lead(bench, $"{New}\n{Old}");

        Assert.Equal([SecretKey.Parse(New).Id], KeyIdsOf(bench));
        var subtask = StoredSecrets.Decrypted(
            bench.Tester.Snapshot.All(bench.Keys.Subtasks).Single().Value, SecretKey.Parse(New));
        Assert.Equal(("from", "to"), (subtask.From.Server!.Password!.Reveal(), subtask.To.Server!.Password!.Reveal()));
        Assert.Equal(4, EncryptionComponent.SecretsOf(bench.Keys, bench.Tester.Snapshot).Count());
    }

    [Fact]
    public void A_leader_with_another_secret_leaves_the_passwords_as_they_are()
    {
        SchedulingBench bench = BenchWithTask();
        Lead(bench, Old);

        Lead(bench, New);

        Assert.Equal([SecretKey.Parse(Old).Id], KeyIdsOf(bench));
    }

    [Theory]
    [InlineData("http://127.0.0.1:1", true)]
    [InlineData("http://127.0.0.1:1,https://db2:2379", false)]
    public async Task The_secret_of_the_user_encrypts_only_for_a_store_on_this_machine(string endpoints, bool isUsed)
    {
        await using var etcd = TestClient.Connect(endpoints);
        var key = SecretKey.OfCluster(() => etcd);
        var server = new DatabaseServer("db") { Password = new("hunter2") };

        Exception? refusal = Record.Exception(() => StoredSecrets.Decrypted(server, key));

        Assert.Equal(isUsed, key.Obstacle is null);
        Assert.Equal(isUsed, !$"{refusal}".Contains("ao secret create", StringComparison.Ordinal));
    }

    private static SchedulingBench BenchWithTask()
    {
        var bench = new SchedulingBench();
        var from = new DatabaseServer("source") { Password = new("from") };
        var to = new DatabaseServer("target") { Password = new("to") };
        bench.Start("w1");
        bench.Ask(new AddSource(new SourceConfig("s", "mariadb") { From = new() { Server = from } }));
        bench.Ask(
            new StartTask(SchedulingBench.Config("t", "s") with { TargetDatabase = new("mysql") { Server = to } }));
        return bench;
    }

    private static void Lead(SchedulingBench bench, string secrets)
    {
        bench.SecretKey = SecretKey.Parse(secrets);
        bench.ChangeLeader();
        bench.Settle();
        bench.Settle(); // Its components begin one tick after the other.
    }

    private static IEnumerable<string?> KeyIdsOf(SchedulingBench bench) => EncryptionComponent
        .SecretsOf(bench.Keys, bench.Tester.Snapshot).Select(secret => secret.KeyId).Distinct(StringComparer.Ordinal);
}
