using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Tests.Support;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: what only MariaDB logs is read. Method: run SQL, and read what it logged.</summary>
public sealed class MariaDbFeatureTests(BinlogServer fixture) : BinlogRig(fixture)
{
    [Fact]
    public async Task Without_metadata_a_sign_is_never_guessed()
    {
        await RunAsync("SET GLOBAL binlog_row_metadata = NO_LOG; CREATE TABLE a (n INT UNSIGNED, s TEXT)");

        List<BinlogEvent> log = await LogOfAsync("INSERT a VALUES (4000000000, 'a')");

        Assert.Equal("[ >4000000000,61 ]", log.Story([new(IsUnsigned: true), default]));
        Assert.Equal(BinlogErrorKind.MetadataMissing, Assert.Throws<BinlogException>(() => log.Story()).Kind);
        Assert.Equal(BinlogErrorKind.SchemaMismatch, Assert.Throws<BinlogException>(() => log.Story([default])).Kind);
    }

    [Fact]
    public async Task Compressed_columns_addresses_and_new_collations_are_read()
    {
        string many = new('ü', 200);

        List<BinlogEvent> log = await LogOfAsync($"""
            CREATE TABLE a (u UUID, i INET4, v VARCHAR(255) COMPRESSED CHARSET latin1,
                t TEXT COMPRESSED COLLATE utf8mb4_uca1400_ai_ci);
            INSERT a VALUES ('12345678-9abc-1def-8123-456789ab0000', '10.1.0.0', '{many}', '{many}'),
                (NULL, NULL, '', 'a')
            """);

        Assert.Equal(
            $"[ CREATE ] [ >123456789ABC1DEF8123456789AB0000,0A010000,{many},{many} >NULL,NULL,,a ]", log.Story());
    }

    [Fact]
    public async Task An_alter_in_two_phases_is_reported_once_and_only_if_it_commits()
    {
        await RunAsync("INSERT t VALUES (1), (2)");
        BinlogCheckpoint start = await EndAsync();

        await Assert.ThrowsAsync<MySqlConnector.MySqlException>(() => RunAsync(
            "SET binlog_alter_two_phase = ON; ALTER TABLE t ADD b INT DEFAULT 1; ALTER TABLE t ADD UNIQUE (b)"));

        Assert.Equal("[ ] [ ALTER ] [ ] [ ]", (await ReadAsync(start)).Story());
    }
}
