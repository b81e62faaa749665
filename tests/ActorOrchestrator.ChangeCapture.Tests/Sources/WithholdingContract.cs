using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a rule that withholds data does so, or stops the feed. Method: a capture in a host, on a real server,
/// whose own answers judge the conditions.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class WithholdingContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    private static readonly string[] Texts =
    [
        "draft", "Draft", "draft ", "dräft", "drafts", "dr_ft", "dr-ft", "d", "", "public", "Zürich", "zurich", "ß",
        "ss", "1", "10", "a b", "ab", "I", "i", "ch", "d\t",
    ];

    private LocalServer Server => fixture.Server;

    [Theory]
    [InlineData("utf8mb4_general_ci", 0.7)]
    [InlineData("utf8mb4_unicode_ci", 0.7)]
    [InlineData("latin1_swedish_ci", 0.7)]
    [InlineData("utf8mb4_bin", 1)]
    [InlineData("utf8mb4_turkish_ci", 0)]
    [InlineData("utf8mb4_czech_ci", 0)]
    [InlineData("default", 0.7)]
    public async Task A_comparison_of_texts_has_the_answer_of_the_server_or_none(string collation, double least)
    {
        string column = collation is "default" ? "CHARACTER SET utf8mb4" : $"COLLATE {collation}";
        string table = $"texts.t_{collation}";
        await Server.ExecuteAsync(
            $"CREATE DATABASE IF NOT EXISTS texts; CREATE TABLE {table} (id INT, s VARCHAR(9) {column}); "
            + $"INSERT {table} VALUES {string.Join(',', Texts.Select((text, at) => $"({at}, '{text}')"))}");
        var schema = TableSchema.Parse($"CREATE TABLE t (s VARCHAR(9) {column})");
        var rules = TextCollation.Of(schema.Column("s")!.Type);
        string[] conditions =
        [
            .. from sign in (string[])["=", "<", "LIKE"] from text in Texts select $"s {sign} '{text}'",
            "s LIKE '%AFT'", "s LIKE 'z%'", "s IN ('DRAFT', 'ab')", "s BETWEEN 'a' AND 'E'",
        ];

        int decided = 0;
        List<string?[]> rows =
            [.. await Server.QueryAsync($"SELECT {string.Join(", ", conditions)} FROM {table} ORDER BY id")];
        foreach ((int at, string condition) in conditions.Index())
        {
            foreach ((int id, string text) in Texts.Index())
            {
                if (Evaluate(condition, new SqlValue.Text(text).In(rules)) is { } holds)
                {
                    Assert.True(holds == (rows[id][at] is "1"), $"{condition} is not {holds} for '{text}'");
                    decided++;
                }
            }
        }

        Assert.InRange(decided / (double)(conditions.Length * Texts.Length), least, 1);
    }

    [Fact]
    public async Task A_condition_uses_the_collation_and_stops_where_only_the_server_could_decide()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE c; CREATE TABLE c.t (id INT PRIMARY KEY, status VARCHAR(9), code VARCHAR(9) BINARY);
            INSERT c.t VALUES (1, 'public', 'a'), (2, 'Draft', 'a'), (3, 'public', 'X')
            """);
        string File(string where) => $"{Rig.Source(Server)}tables: [c.t]\nrules: [{{ table: c.t, where: {where} }}]";
        await using Rig rig = await Rig.StartAsync(File("status <> 'draft' AND code <> 'x'"));
        await rig.LiveAsync();

        await Server.ExecuteAsync("""
            USE c; INSERT t VALUES (4, 'DRAFT', 'a'); INSERT t VALUES (5, 'public', 'x');
            INSERT t VALUES (6, 'public', 'X'); INSERT t VALUES (7, 'dräft', 'a')
            """);
        string reason = (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Reason!;
        Assert.Matches("depends on the collation .* write BINARY before the column", reason);
        Assert.DoesNotContain("dräft", reason, StringComparison.Ordinal);
        await rig.ApplyAsync(File("BINARY status NOT LIKE 'D%' AND code <> 'x'"));
        await rig.UntilAsync(_ => rig.Consumer.Changes[^1].Row![0] is 7L);

        Assert.Equal(["1,public,a", "3,public,X", "6,public,X", "7,dräft,a"], rig.Consumer.Rows);
    }

    [Theory]
    [InlineData("tables: [w.*, '!w.audits']", "write its name with a wildcard, such as audit[s].")]
    [InlineData("tables: [w.*, '!ww.tmp_*']", "The rule !ww.tmp_* of tables matches no table")]
    [InlineData("tables: ['!/w.audit/', w.*]", "has no effect: a later rule sends w.audit.")]
    [InlineData("tables: [w.*]\nrules: [{ table: w.user, where: id > 1 }]", "The rule for w.user matches no table")]
    [InlineData("debezium: { topic.prefix: p, table.include.list: w.users, column.exclude.list: users.phone }", "No c")]
    [InlineData("debezium: { topic.prefix: p, table.include.list: w.users, column.mask.with.3.chars: .*.fon }", "No c")]
    [InlineData("tables: [w.*]\nrules: [{ table: /w.u.*/, where: id > 1 }, { table: w.*, where: id }]", "no effect")]
    [InlineData("tables: [w.users]\nrules: [{ table: w.*, where: id > 1 }, { table: w.users, where: id }]", null)]
    [InlineData("tables: [w.*, '!w.audit', '!w.audit[s]', '!w.tmp_*', '!mysql.*']", null)]
    [InlineData("debezium: { topic.prefix: p, table.include.list: w.users, column.exclude.list: .*.card.* }", null)]
    public async Task A_rule_that_withholds_nothing_is_an_error_unless_it_is_a_wildcard(string rules, string? error)
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE IF NOT EXISTS w; CREATE TABLE IF NOT EXISTS w.users (id INT PRIMARY KEY, phone TEXT);
            CREATE TABLE IF NOT EXISTS w.audit LIKE w.users
            """);
        await using Rig rig = await Rig.StartAsync(null);

        Finding[] errors = [.. (await rig.CheckAsync(Rig.Source(Server) + rules)).Where(one => !one.IsWarning)];

        Assert.Equal(error is null ? 0 : 1, errors.Length);
        Assert.All(errors, one => Assert.Contains(error!, one.Reason, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("m1", "tables: [DB.*]\ncolumns: [{ table: DB.users, mask: [phone] }]", "phone", "phon")]
    [InlineData("m2", "tables: [DB.*]\ncolumns: [{ table: DB.users, mask: [phone] }]", "users", "user")]
    [InlineData("m3", "tables: [DB.*]\nrules: [{ table: DB.users, where: id = 1 }]", "users", "user")]
    [InlineData("m4", "tables: [DB.*, '!DB.users']", "users", "user")]
    [InlineData(
        "m5", "debezium: { topic.prefix: p, table.include.list: DB.*, column.exclude.list: DB.users.phone }", "phone",
        "fon")]
    public async Task A_rule_that_is_misspelled_in_a_running_feed_stops_it_before_anything_is_sent(
        string db, string rule, string name, string slip)
    {
        await Server.ExecuteAsync($"""
            CREATE DATABASE {db}; USE {db};
            CREATE TABLE users (id INT PRIMARY KEY, phone TEXT); CREATE TABLE t LIKE users
            """);
        string File(string line) => Rig.Source(Server) + line.Replace("DB", db, StringComparison.Ordinal);
        await using Rig rig = await Rig.StartAsync(File(rule));
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync($"USE {db}; INSERT users VALUES (2, 'secret'); INSERT t VALUES (3, 'last')");
        bool HasSent(string text) => rig.Consumer.Rows.Any(row => row.Contains(text, StringComparison.Ordinal));

        await rig.ApplyAsync(File(rule.Replace(name, slip, StringComparison.Ordinal)));
        await rig.Feeds.ResumeAsync(Rig.Feed);

        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || HasSent("last"));
        Assert.Equal(("AO-CAP-8205", false), (feed.Code, HasSent("secret")));
        await rig.ApplyAsync(File(rule));
        await rig.UntilAsync(_ => HasSent("last"));
    }

    [Theory]
    [InlineData("b1", "ALTER TABLE old CHANGE card pan TEXT; RENAME TABLE old TO users", false, "start")]
    [InlineData("b2", "ALTER TABLE old CHANGE card pan TEXT, RENAME TO users", false, "edit")]
    [InlineData("b3", "RENAME TABLE old TO users; ALTER TABLE users CHANGE card pan TEXT", true, "edit")]
    [InlineData(
        "b4",
        "CREATE TABLE _old_gho LIKE old; ALTER TABLE _old_gho CHANGE card pan TEXT; "
        + "RENAME TABLE old TO _old_del, _old_gho TO old; RENAME TABLE old TO users", false, "start")]
    public async Task A_new_rule_also_protects_the_rows_from_before_a_rename(
        string db, string ddl, bool isConnector, string how)
    {
        await Server.ExecuteAsync($"CREATE DATABASE {db}; CREATE TABLE {db}.old (id INT PRIMARY KEY, card TEXT)");
        string plain = isConnector
            ? ConnectorFile(db, "tombstones.on.delete: false")
            : $"{Rig.Source(Server)}tables: [{db}.*]\n{Rig.AcceptMovedRows}\n";
        string File(string more) => isConnector
            ? $"{ConnectorFile(db, $"column.exclude.list: {db}.users.pan")}\ncolumns: [{more}]"
            : $"{plain}columns: [{{ table: {db}.users, mask: [pan] }}{(more is "" ? "" : $", {more}")}]";
        string start = how is "start" ? $"\nsnapshot: none\nstart: '{await Rig.PositionAsync(Server)}'" : "";
        await using Rig rig = await Rig.StartAsync(how is "start" ? null : plain);
        if (how is "edit")
        {
            await rig.LiveAsync();
            await rig.PauseAsync();
        }

        await Server.ExecuteAsync($"USE {db}; INSERT old VALUES (1, 'secret'); {ddl}");
        await rig.ApplyAsync(File("") + start);
        await rig.Feeds.ResumeAsync(Rig.Feed);

        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || rig.Consumer.Story is not []);
        Assert.StartsWith($"{db}.old would send card unmasked", feed.Reason, StringComparison.Ordinal);
        await rig.ApplyAsync(File($"{{ table: {db}.old, mask: [card] }}") + start);
        Assert.Equal("Insert old 1,****", (await rig.StoryAsync(1))[0]);
    }

    [Fact]
    public async Task A_changed_file_may_keep_a_rule_for_a_dropped_column_and_add_an_optional_one_before_a_rename()
    {
        await Server.ExecuteAsync("CREATE DATABASE o; CREATE TABLE o.t (id INT PRIMARY KEY, card TEXT, pin TEXT)");
        string File(string more) =>
            $"{Rig.Source(Server)}tables: [o.*]\ncolumns: [{{ table: o.t, mask: [card, pin] }}{more}]";
        await using Rig rig = await Rig.StartAsync(File(""));
        await rig.LiveAsync();
        await Server.ExecuteAsync("ALTER TABLE o.t DROP pin");

        string early = File(", { table: o.t, mask: [pan] }");
        Finding[]? refused = await rig.Feeds.FindRefusedRulesAsync(
            FeedDefinition.Parse($"name: {Rig.Feed}\n{early}\nsink: {{ type: memory }}"), await rig.CheckAsync(early),
            default);
        Assert.StartsWith("o.t has no column pan", Assert.Single(refused!).Reason, StringComparison.Ordinal);
        await rig.ApplyAsync(early);
        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.Matches("^o.t has no column pan[^:]*optional: true.$", feed.Reason);
        await rig.ApplyAsync(File(", { table: o.t, mask: [pan], optional: true }"));
        await rig.LiveAsync();
        await Server.ExecuteAsync("USE o; ALTER TABLE t CHANGE card pan TEXT; INSERT t VALUES (1, '4111')");

        await rig.UntilAsync(_ => rig.Consumer.Rows is not []);
        Assert.Equal(["1,****"], rig.Consumer.Rows);
    }

    [Theory]
    [InlineData("d1", "column.exclude.list", "ALTER TABLE users RENAME COLUMN card TO number", "users", "number")]
    [InlineData("d2", "column.mask.with.3.chars", "RENAME TABLE users TO people", "people", "card")]
    [InlineData(
        "d3", "column.truncate.to.2.chars",
        "CREATE TABLE _users_gho LIKE users; ALTER TABLE _users_gho CHANGE card number TEXT; "
        + "RENAME TABLE users TO _users_del, _users_gho TO users", "users", "number")]
    public async Task The_column_lists_of_a_connector_follow_renames(
        string db, string setting, string ddl, string table, string column)
    {
        await using Rig rig = await StartConnectorAsync(db, $"{setting}: {db}.users.card");

        await Server.ExecuteAsync($"USE {db}; {ddl}; INSERT {table} VALUES (2, 'secret')");

        string reason = (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Reason!;
        Assert.StartsWith($"{db}.{table} would send {column} unmasked", reason, StringComparison.Ordinal);
        await rig.ApplyAsync(ConnectorFile(db, $"{setting}: '{db}.users.card,{db}.{table}.{column}'"));
        await rig.UntilAsync(_ => rig.Consumer.Changes[^1].Row?[0] is 2L);
    }

    [Fact]
    public async Task A_list_that_is_rewritten_for_a_rename_still_protects_the_rows_before_it()
    {
        await using Rig rig = await StartConnectorAsync("e", "column.exclude.list: e.users.card");
        await rig.PauseAsync();
        await Server.ExecuteAsync("USE e; INSERT users VALUES (2, 'secret'); ALTER TABLE users CHANGE card pan TEXT");

        await rig.ApplyAsync(ConnectorFile("e", "column.exclude.list: e.users.pan"));
        await rig.Feeds.ResumeAsync(Rig.Feed);

        string reason = (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Reason!;
        Assert.StartsWith("e.users would send card unmasked", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_advice_for_a_renamed_excluded_table_leads_to_a_file_that_passes_and_withholds_it()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE x; USE x; CREATE TABLE t (id INT PRIMARY KEY); CREATE TABLE secret LIKE t;
            INSERT secret VALUES (4111)
            """);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [x.*, '!x.secret']");
        await rig.LiveAsync();

        await Server.ExecuteAsync("USE x; RENAME TABLE secret TO old; INSERT old VALUES (4222); INSERT t VALUES (1)");

        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || rig.Consumer.Story is not []);
        Assert.Matches(@"add '!x.old' at the end of tables.*'!x.secre\[t\]'", feed.Reason);
        await FollowAsync(rig, "tables: [x.*, '!x.secre[t]', '!x.old']");
        Assert.Equal(["Insert t 1"], await rig.StoryAsync(1));
    }

    [Fact]
    public async Task The_advice_for_a_renamed_column_leads_to_a_file_that_passes_and_masks_it()
    {
        await Server.ExecuteAsync("CREATE DATABASE y; CREATE TABLE y.t (id INT PRIMARY KEY, card TEXT)");
        await using Rig rig =
            await Rig.StartAsync($"{Rig.Source(Server)}tables: [y.*]\ncolumns: [{{ table: y.t, drop: [card] }}]");
        await rig.LiveAsync();

        await Server.ExecuteAsync(
            "USE y; INSERT t VALUES (1, '4111'); ALTER TABLE t CHANGE card pan TEXT; INSERT t VALUES (2, '4222')");

        string reason = (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Reason!;
        Assert.Contains("rule for y.t names a table or column that no longer exists", reason, StringComparison.Ordinal);
        await FollowAsync(rig, "tables: [y.*]\ncolumns: [{ table: y.t, mask: [pan] }]");
        Assert.Equal(["Insert t 1", "Insert t 2,****"], await rig.StoryAsync(2));
    }

    private async Task FollowAsync(Rig rig, string rules)
    {
        Assert.DoesNotContain(await rig.CheckAsync(Rig.Source(Server) + rules), finding => !finding.IsWarning);
        await rig.ApplyAsync(Rig.Source(Server) + rules);
        await rig.Feeds.ResumeAsync(Rig.Feed);
    }

    private static bool? Evaluate(string condition, SqlValue value)
    {
        try
        {
            return SqlExpression.Parse(condition).IsTrue([value]);
        }
        catch (FormatException undecided) when (undecided.Message.Contains("BINARY", StringComparison.Ordinal))
        {
            return null;
        }
    }

    private string ConnectorFile(string db, string setting) => Rig.Source(Server)
        + $"debezium: {{ topic.prefix: p, database.include.list: {db}, include.schema.changes: false, {setting} }}\n"
        + Rig.AcceptMovedRows;

    private async Task<Rig> StartConnectorAsync(string db, string setting)
    {
        await Server.ExecuteAsync(
            $"CREATE DATABASE {db}; USE {db}; CREATE TABLE users (id INT PRIMARY KEY, card TEXT); "
            + "INSERT users VALUES (1, 'secret')");
        Rig rig = await Rig.StartAsync(ConnectorFile(db, setting));
        await rig.StoryAsync(1);
        await rig.LiveAsync();
        return rig;
    }
}
