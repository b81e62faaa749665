using ActorOrchestrator.Cli.Commands.Migration;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.Cli.Commands.Secrets;

/// <summary><c>ao secret show</c>: whether an old secret is still needed.</summary>
internal sealed class SecretShow() : MigrationVerb(
    "show", "Lists the ids of the secrets, and the stored passwords of each; exits with 5 if one is not up to date.",
    "ao secret show")
{
    private const string Plaintext = "none";

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        SecretRing ring = call.ReadSecret();
        MigrationPicture picture = await store.LookAsync(stop);
        var passwords = EncryptionComponent
            .SecretsOf(DmKeys.Of(picture.Options.Cluster), picture.View.Snapshot)
            .CountBy(secret => secret.KeyId ?? Plaintext, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        string[] known = [.. ring.Secrets.Select(SecretRing.IdOf)];
        IEnumerable<Row> rows = known.Union(passwords.Keys, StringComparer.Ordinal)
            .Select(id => new Row(id, UseOf(id, known), (long)passwords.GetValueOrDefault(id)));
        _ = call.Print(new Report(["id", "use", "passwords"], [.. rows]));
        call.Progress($"The file is {call.Settings.Secret.Path}.");
        return passwords.Keys.All(ring.Id.Equals) ? ExitCodes.Done : ExitCodes.Unhealthy;
    }

    private static string UseOf(string id, string[] known) => Array.IndexOf(known, id) switch
    {
        0 => "current",
        > 0 => "accepted",
        _ when id is Plaintext => "plaintext",
        _ => "unknown",
    };
}
