namespace ActorOrchestrator.Keys.Json;

/// <summary>A part of a value that would change on its way into or out of JSON.</summary>
/// <param name="Reason">Continues a sentence that begins with the path, and ends with the remedy.</param>
/// <param name="Path">Built from the inside out, so a search that finds nothing allocates no paths.</param>
internal sealed record JsonLoss(string Reason, string Path = "")
{
    public JsonLoss InMember(string? name) => this with { Path = $".{name}{Path}" };

    public JsonLoss InElement(int index) => this with { Path = $"[{index}]{Path}" };

    public override string ToString() => $"${Path} {Reason}";
}
