using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Keys;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: the leader schedules database servers, and passes new logins on to paused tasks.
/// Method: a scheduler on a store in memory; nothing connects.
/// </summary>
public sealed class ServerSourceTests
{
    [Fact]
    public void A_paused_task_gets_new_hosts_and_passwords_but_keeps_its_meta_schema()
    {
        var bench = new SchedulingBench();
        bench.Start("w1");
        bench.Ask(new AddSource(Source("old")));
        bench.Ask(new StartTask(Task("old")));
        Assert.Equal("AO-SCH-4025", bench.Ask(new UpdateSource(Source("new"))).Code);
        bench.Ask(new SetTaskStage("t", Stage.Paused));

        bench.Ask(new UpdateSource(Source("new")));
        Assert.Equal(("new", "new"), (Subtask().From.Server!.Host, Subtask().From.Server!.Password!.Reveal()));
        bench.Ask(new UpdateTask(Task("new")));
        Assert.Equal(("new", "new"), (Subtask().To.Server!.Host, Subtask().To.Server!.Password!.Reveal()));
        Assert.Equal("AO-SCH-4035", bench.Ask(new UpdateTask(Task("new") with { MetaSchema = "other" })).Code);

        SubtaskConfig Subtask() => bench.Tester.Snapshot.All(bench.Keys.Subtasks).Single().Value;
    }

    [Fact]
    public void A_relay_of_a_server_is_a_warning_and_nothing_else()
    {
        var bench = new SchedulingBench();
        bench.Start("w1");

        AnswerRecord[] answers =
            [bench.Ask(new AddSource(Source("db") with { EnableRelay = true })), bench.Ask(new StartRelay("s"))];

        Assert.All(answers, answer => Assert.Equal(("", "AO-CFG-4129"), (answer.Code, answer.Details.Single()[..11])));
        Assert.Empty(bench.Tester.Snapshot.All(bench.Keys.RelayStages));
    }

    [Theory]
    [InlineData('1', "")]
    [InlineData('2', "AO-CFG-4133")]
    public void The_leader_takes_only_what_its_own_key_has_encrypted(char digit, string code)
    {
        var bench = new SchedulingBench(new MigrationOptions { SecretKey = SecretKey.Parse(new string('1', 64)) });
        var key = SecretKey.Parse(new string(digit, 64));

        Assert.Equal(code, bench.Ask(StoredSecrets.Encrypted(new AddSource(Source("db")), key)).Code);
    }

    private static DatabaseServer Server(string name) => new(name) { Password = new(name) };

    private static SourceConfig Source(string name) => new("s", "mariadb") { From = new() { Server = Server(name) } };

    private static TaskConfig Task(string name) =>
        SchedulingBench.Config("t", "s") with { TargetDatabase = new("mysql") { Server = Server(name) } };
}
