namespace ActorOrchestrator.DataMigration.Configuration.Secrets;

/// <summary>The way of secrets through the store: who asks encrypts them, and who connects decrypts them.</summary>
internal static class StoredSecrets
{
    private const string Option = "--secret-key-file (MigrationOptions.SecretKey)";

    public static MigrationCommand Encrypted(MigrationCommand command, SecretKey key)
    {
        return command switch
        {
            MigrationCommand.AddSource add => add with { Config = OfSource(add.Config) },
            MigrationCommand.UpdateSource update => update with { Config = OfSource(update.Config) },
            MigrationCommand.StartTask start => start with { Config = OfTask(start.Config) },
            MigrationCommand.UpdateTask update => update with { Config = OfTask(update.Config) },
            _ => command,
        };

        SourceConfig OfSource(SourceConfig source) =>
            source with { From = source.From with { Server = Map(source.From.Server, key.Encrypt) } };

        TaskConfig OfTask(TaskConfig task) => task with
        {
            TargetDatabase = task.TargetDatabase with { Server = Map(task.TargetDatabase.Server, key.Encrypt) },
        };
    }

    /// <exception cref="RunnerException">AO-CFG-4133: the key is missing or wrong.</exception>
    public static SubtaskConfig Decrypted(SubtaskConfig config, SecretKey? key) => config with
    {
        From = config.From with { Server = Decrypted(config.From.Server, key) },
        To = config.To with { Server = Decrypted(config.To.Server, key) },
    };

    /// <exception cref="RunnerException">AO-CFG-4133: the key is missing or wrong.</exception>
    public static DatabaseServer? Decrypted(DatabaseServer? server, SecretKey? key) => Map(server, secret =>
        secret.KeyId is null ? secret : key?.Decrypt(secret) ?? throw new RunnerException(
            "AO-CFG-4133",
            $"The credentials for {server?.Address} are encrypted with key {secret.KeyId}, but "
            + (key is null ? "this process has no key" : IsOf(secret, key) ? "damaged" : $"this process has {key}")
            + $". Give it the right key with {Option}, or store the file again with `ao source update` or "
            + "`ao task update`."));

    /// <summary>The same connectors, which are given decrypted secrets.</summary>
    public static ConnectorSet Decrypting(ConnectorSet connectors, SecretKey? key)
    {
        ConnectorSet sources = connectors.Sources.Aggregate(
            connectors, (all, one) => all.WithSource(one.Key, (context, tracker) => one.Value(Of(context), tracker)));
        return connectors.Targets.Aggregate(
            sources, (all, one) => all.WithTarget(one.Key, context => one.Value(Of(context))));

        ConnectorContext Of(ConnectorContext context) =>
            new(Decrypted(context.Config, key), context.Epoch, context.Folder, context.Time)
            {
                StartRevision = context.StartRevision,
            };
    }

    /// <summary>Why workers with the leader's key could not use what a command brings; null if they could.</summary>
    public static string? WhyUnreadable(MigrationCommand command, SecretKey? key) => key is not null
        && SecretsOf(ServerOf(command)).FirstOrDefault(one => one.KeyId is not null && !IsOf(one, key)) is { } other
        ? $"The credentials are encrypted with key {other.KeyId}, but the leader has {key}. Give the members' key "
            + $"with {Option}."
        : null;

    /// <summary>What the user should know about the secrets of a command, before they are encrypted.</summary>
    public static IEnumerable<string> Warnings(MigrationCommand command, SecretKey? key)
    {
        if (ServerOf(command) is not { } server)
        {
            yield break;
        }

        if (key is null && SecretsOf(server).Any(secret => secret.KeyId is null))
        {
            yield return $"AO-CFG-4134  The credentials for {server.Address} are stored in etcd unencrypted. Make a "
                + "key with `openssl rand -hex 32`, and give it to members and commands with --secret-key-file.";
        }

        if (DmctlPassword.Resembles(server.Password))
        {
            yield return $"AO-CFG-4135  The password for {server.Address} {DmctlPassword.Advice}";
        }
        else if (server.Password?.Text is Secret.Mask)
        {
            yield return $"AO-CFG-4135  The password for {server.Address} is the mask that dmctl exports in its "
                + "place. Write the real one.";
        }
    }

    private static bool IsOf(Secret secret, SecretKey key) => key.Id.Equals(secret.KeyId, StringComparison.Ordinal);

    private static DatabaseServer? ServerOf(MigrationCommand command) => command switch
    {
        MigrationCommand.AddSource add => add.Config.From.Server,
        MigrationCommand.UpdateSource update => update.Config.From.Server,
        MigrationCommand.StartTask start => start.Config.TargetDatabase.Server,
        MigrationCommand.UpdateTask update => update.Config.TargetDatabase.Server,
        _ => null,
    };

    private static IEnumerable<Secret> SecretsOf(DatabaseServer? server) =>
        new[] { server?.Password, server?.Security?.Key }.OfType<Secret>();

    private static DatabaseServer? Map(DatabaseServer? server, Func<Secret, Secret> change) => server is null
        ? null
        : server with
        {
            Password = server.Password is { } password ? change(password) : null,
            Security = server.Security is { Key: { } key } tls ? tls with { Key = change(key) } : server.Security,
        };
}
