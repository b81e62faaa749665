namespace ActorOrchestrator.DataMigration.Configuration.Secrets;

/// <summary>The way of secrets through the store: who asks encrypts them, and who connects decrypts them.</summary>
internal static class StoredSecrets
{
    private const string Option = "AO_SECRET_KEY_FILE (or MigrationOptions.SecretKey)";

    public static MigrationCommand Encrypted(MigrationCommand command, SecretKey key) => command switch
    {
        MigrationCommand.AddSource add => add with { Config = Encrypted(add.Config, key) },
        MigrationCommand.UpdateSource update => update with { Config = Encrypted(update.Config, key) },
        MigrationCommand.StartTask start => start with { Config = Encrypted(start.Config, key) },
        MigrationCommand.UpdateTask update => update with { Config = Encrypted(update.Config, key) },
        _ => command,
    };

    public static SourceConfig Encrypted(SourceConfig source, SecretKey key) =>
        source with { From = source.From with { Server = Map(source.From.Server, key.Encrypt) } };

    public static TaskConfig Encrypted(TaskConfig task, SecretKey key) => task with
    {
        TargetDatabase = task.TargetDatabase with { Server = Map(task.TargetDatabase.Server, key.Encrypt) },
    };

    public static SubtaskConfig Encrypted(SubtaskConfig config, SecretKey key) => config with
    {
        From = config.From with { Server = Map(config.From.Server, key.Encrypt) },
        To = config.To with { Server = Map(config.To.Server, key.Encrypt) },
    };

    /// <exception cref="RunnerException">AO-CFG-4133: the key is missing or wrong.</exception>
    public static SubtaskConfig Decrypted(SubtaskConfig config, SecretKey? key) => config with
    {
        From = config.From with { Server = Decrypted(config.From.Server, key) },
        To = config.To with { Server = Decrypted(config.To.Server, key) },
    };

    /// <exception cref="RunnerException">AO-CFG-4133: the key is missing or wrong.</exception>
    public static DatabaseServer? Decrypted(DatabaseServer? server, SecretKey? key) => Map(server, secret =>
    {
        // Without a key, the leader cannot encrypt a password that is stored in plaintext. That must not go unnoticed.
        if (key?.Obstacle is { } obstacle)
        {
            throw new RunnerException("AO-CFG-4133", obstacle) { IsWorkerSpecific = true };
        }

        return secret.KeyId is null ? secret : key?.Decrypt(secret) ?? throw new RunnerException(
            "AO-CFG-4133",
            $"The credentials for {server?.Address} are encrypted with key {secret.KeyId}, but "
            + (key?.Knows(secret) is true ? "damaged" : $"this process has {key?.ToString() ?? "no key"}")
            + $". Give it the right key with {Option}, or store the file again with `ao source update` or "
            + "`ao task update`.")
        {
            IsWorkerSpecific = true,
        };
    });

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

    /// <summary>Why a process with this key could not use what a command brings; null if it could.</summary>
    public static string? WhyUnreadable(MigrationCommand command, SecretKey? key)
    {
        Secret[] secrets = [.. SecretsOf(ServerOf(command))];
        if (key is null || secrets is [])
        {
            return null;
        }

        if (key.Obstacle is { } obstacle)
        {
            return obstacle;
        }

        return secrets.FirstOrDefault(one => one.KeyId is not null && !key.Knows(one)) is { } other
            ? $"The credentials are encrypted with key {other.KeyId}, but the leader has {key}. Give the members' key "
                + $"with {Option}."
            : null;
    }

    /// <summary>What the user should know about the secrets of a command, before they are encrypted.</summary>
    public static IEnumerable<string> Warnings(MigrationCommand command)
    {
        if (ServerOf(command) is not { } server)
        {
            yield break;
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

    public static DatabaseServer? ServerOf(MigrationCommand command) => command switch
    {
        MigrationCommand.AddSource add => add.Config.From.Server,
        MigrationCommand.UpdateSource update => update.Config.From.Server,
        MigrationCommand.StartTask start => start.Config.TargetDatabase.Server,
        MigrationCommand.UpdateTask update => update.Config.TargetDatabase.Server,
        _ => null,
    };

    public static IEnumerable<Secret> SecretsOf(DatabaseServer? server) =>
        new[] { server?.Password, server?.Security?.Key }.OfType<Secret>();

    private static DatabaseServer? Map(DatabaseServer? server, Func<Secret, Secret> change) => server is null
        ? null
        : server with
        {
            Password = server.Password is { } password ? change(password) : null,
            Security = server.Security is { Key: { } key } tls ? tls with { Key = change(key) } : server.Security,
        };
}
