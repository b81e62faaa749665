using System.Text.Json;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The JSON options of an orchestrator. Its codecs are created while it is configured, and look here at their
/// first use, so <c>ConfigureJson</c> may come after them.</summary>
/// <param name="contracts">Null if they are still to be configured.</param>
internal sealed class JsonSetting(JsonContracts? contracts = null)
{
    private JsonContracts? _contracts = contracts;
    private Action<JsonSerializerOptions>? _configure;

    public JsonContracts Contracts =>
        _contracts ??= _configure is null ? JsonContracts.Default : JsonContracts.ConfiguredBy(_configure);

    public void Add(Action<JsonSerializerOptions> configure) => _configure += _contracts is null
        ? configure
        : throw new InvalidOperationException("A codec has already used the JSON options. Call ConfigureJson first.");
}
