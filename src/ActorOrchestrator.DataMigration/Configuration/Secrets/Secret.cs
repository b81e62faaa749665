using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Configuration.Secrets;

namespace ActorOrchestrator.DataMigration;

/// <summary>A password or a private key. It prints as <c>******</c>, in JSON too.</summary>
[JsonConverter(typeof(MaskedSecretJson))]
public sealed record Secret
{
    /// <summary>What is shown in its place.</summary>
    internal const string Mask = "******";

    /// <param name="text">The secret in clear text.</param>
    public Secret(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        Text = text;
    }

    /// <summary>Clear text, or cipher text if there is a <see cref="KeyId"/>.</summary>
    internal string Text { get; }

    /// <summary>Which key encrypted it; null if none did.</summary>
    internal string? KeyId { get; init; }

    /// <summary>The clear text, for logging in. Connectors are given decrypted secrets.</summary>
    /// <exception cref="InvalidOperationException">It is still encrypted.</exception>
    public string Reveal() => KeyId is null ? Text : throw new InvalidOperationException("The secret is encrypted.");

    /// <summary>Always <c>******</c>.</summary>
    public override string ToString() => Mask;
}
