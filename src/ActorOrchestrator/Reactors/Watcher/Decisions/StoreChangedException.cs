namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>This is not the store that was watched before: it was restored, or another one is in its place.</summary>
internal sealed class StoreChangedException(string code, string reason) : Exception($"{code}  {reason}")
{
    public string Code => code;
}
