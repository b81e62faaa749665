using System.Globalization;
using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>One connection to the target. One call at a time; failures are <see cref="BinlogException"/>.</summary>
internal sealed class TargetSession(FlightChannel channel) : IAsyncDisposable
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(TargetLimits.AnswerSeconds);

    public ServerTraits Server { get; private set; } = new(new ServerProfile([]), int.MaxValue);

    /// <summary>Whether the task asks for them. They are off until a transaction turns them on.</summary>
    public bool WantsForeignKeyChecks { get; private set; }

    public bool IsOpen => channel.IsOpen;

    /// <exception cref="RunnerException">AO-TGT-4701 or 4702.</exception>
    public static async Task<TargetSession> OpenAsync(DatabaseServer server, CancellationToken stop)
    {
        FlightChannel channel;
        try
        {
            channel = await Connections.OpenForRowsAsync(server, stop).ConfigureAwait(false);
        }
        catch (BinlogException failure)
        {
            throw ServerErrors.OfLogin(server, failure);
        }

        var session = new TargetSession(channel);
        try
        {
            const string Facts = "SELECT @@max_allowed_packet,@@foreign_key_checks+0,@@local_infile+0 LIMIT 1";
            string[] facts = (await session.QueryAsync(Facts, stop).ConfigureAwait(false))[0];
            long packet = server.MaxAllowedPacket > 0 ? server.MaxAllowedPacket : long.MaxValue;
            ServerProfile profile = await ServerProfile.ReadAsync(session.QueryAsync, stop).ConfigureAwait(false);
            session.Server = new ServerTraits(profile, Math.Min(packet, Number(facts[0])))
            {
                HasBulk = channel.HasBulk,
                HasLocalInfile = facts[2] is "1",
            };
            bool isChosen = server.Session.Keys.Contains("foreign_key_checks", StringComparer.OrdinalIgnoreCase);
            session.WantsForeignKeyChecks = isChosen && facts[1] is "1";
            await session.ExecuteAsync(session.Server.SessionSql, stop).ConfigureAwait(false);
            if (session.Server.CanGenerateKeys)
            {
                await session.GenerateNoKeysAsync(stop).ConfigureAwait(false);
            }

            return session;
        }
        catch
        {
            await session.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>A number that a query has answered; 0 for NULL.</summary>
    public static long Number(string text) => text is "" ? 0 : long.Parse(text, CultureInfo.InvariantCulture);

    /// <returns>The rows that the statements have found.</returns>
    public async Task<long> ExecuteAsync(string sql, CancellationToken stop) =>
        (await AskAsync(sql, AnswerTimeout, stop).ConfigureAwait(false)).Sum(answer => answer.Found);

    /// <summary>Executes statements in as few packets as their size allows.</summary>
    /// <returns>An answer for each.</returns>
    public async Task<List<Answer>> ExecuteAsync(IEnumerable<string> statements, CancellationToken stop)
    {
        List<Answer> answers = [];
        var packet = new StringBuilder();
        foreach (string statement in statements)
        {
            if (packet.Length > 0 && packet.Length + statement.Length > Server.StatementBytes)
            {
                answers.AddRange(await AskAsync(packet.ToString(), AnswerTimeout, stop).ConfigureAwait(false));
                packet.Clear();
            }

            packet.Append(statement).Append(';');
        }

        if (packet.Length > 0)
        {
            answers.AddRange(await AskAsync(packet.ToString(), AnswerTimeout, stop).ConfigureAwait(false));
        }

        return answers;
    }

    /// <summary>Executes statements in one packet. If one fails, the list has the answers to those before it.</summary>
    public Task ExecuteAsync(string sql, List<Answer> answers, CancellationToken stop) =>
        AskAsync(sql, AnswerTimeout, stop, answers);

    /// <summary>The same for statements that may take hours.</summary>
    public Task ExecuteWithoutLimitAsync(string sql, List<Answer> answers, CancellationToken stop) =>
        AskAsync(sql, Timeout.InfiniteTimeSpan, stop, answers);

    /// <summary>The rows of all results, as texts; NULL is empty. For small answers.</summary>
    public async Task<List<string[]>> QueryAsync(string sql, CancellationToken stop) =>
        [.. (await AskAsync(sql, AnswerTimeout, stop).ConfigureAwait(false)).SelectMany(answer => answer.Rows)];

    /// <summary>The same for one statement that may take hours.</summary>
    public async Task<List<string[]>> QueryWithoutLimitAsync(string sql, CancellationToken stop) =>
        (await AskAsync(sql, Timeout.InfiniteTimeSpan, stop).ConfigureAwait(false))[0].Rows;

    /// <summary>The first value of a query; 0 for NULL and for no row.</summary>
    public async Task<long> NumberAsync(string sql, CancellationToken stop) =>
        await QueryAsync(sql, stop).ConfigureAwait(false) is [[var first, ..], ..] ? Number(first) : 0;

    /// <inheritdoc cref="FlightChannel.ScanAsync"/>
    public Task ScanAsync(string sql, Action<ReadOnlyMemory<byte>?[]> take, CancellationToken stop) =>
        channel.ScanAsync(sql, AnswerTimeout, take, stop);

    /// <inheritdoc cref="FlightChannel.FlyAsync"/>
    public Task FlyAsync(IEnumerable<Request> requests, List<Answer> answers, CancellationToken stop) =>
        channel.FlyAsync(requests, answers, AnswerTimeout, stop);

    /// <inheritdoc cref="FlightChannel.QueryInTurnAsync"/>
    public Task QueryInTurnAsync(IEnumerable<Request> queries, List<Answer> answers, CancellationToken stop) =>
        channel.QueryInTurnAsync(queries, answers, AnswerTimeout, stop);

    /// <inheritdoc cref="FlightChannel.DisposeAsync"/>
    public ValueTask DisposeAsync() => channel.DisposeAsync();

    private Task<List<Answer>> AskAsync(
        string sql, TimeSpan timeout, CancellationToken stop, List<Answer>? answers = null) =>
        Encoding.UTF8.GetByteCount(sql) is var bytes && Server.Takes(bytes)
            ? channel.QueryAsync(sql, timeout, stop, answers)
            : throw ServerErrors.TooLarge("A statement", bytes, Server);

    // A generated key would be a column that the source lacks, and would be in the way of the source's own key.
    private async Task GenerateNoKeysAsync(CancellationToken stop)
    {
        try
        {
            await ExecuteAsync("SET sql_generate_invisible_primary_key=0", stop).ConfigureAwait(false);
        }
        catch (BinlogException denied) when (ServerErrors.Classify(denied) is Trouble.Denied)
        {
            // The setting is off by default, and the check names the privilege where it is on.
        }
    }
}
