namespace ActorOrchestrator.Keys.Patches;

/// <summary>One patch or check of a group, for who does not know its type.</summary>
internal abstract class PatchStep(EtcdKey key, KeyScope scope, string template)
{
    public EtcdKey Key => key;

    public KeyScope Scope => scope;

    /// <summary>The kind of the key, for metrics.</summary>
    public string Template => template;

    /// <summary>Runs the user's function once (L5). What it throws comes out.</summary>
    /// <param name="old">The key as the patches before have left it; null if it is absent.</param>
    /// <param name="scope">Reads other keys.</param>
    public abstract StepResult Run(KeyState? old, PatchScope scope);
}

/// <summary>What a step wants.</summary>
internal abstract record StepResult
{
    private StepResult()
    {
    }

    /// <summary>The key was looked at; a check also wants it guarded at every level.</summary>
    public sealed record Read(bool Guarded) : StepResult;

    /// <summary>The key is to be as in <paramref name="State"/>, whose revisions are those of the old one.</summary>
    public sealed record Write(KeyState State) : StepResult;

    public sealed record Delete : StepResult;

    public sealed record Ignore : StepResult;

    public sealed record RetryLater(string Reason) : StepResult;

    public sealed record Abort(string Code, string Reason) : StepResult;
}

/// <summary>A patch.</summary>
internal sealed class MutateStep<T>(SingleKey<T> key, Func<Lookup<T>, IPatchScope, PatchResult<T>> patch)
    : PatchStep(key.Key, key.Form.Scope, key.Form.Template)
{
    public override StepResult Run(KeyState? old, PatchScope scope) => patch(scope.Read(old, key.Form), scope) switch
    {
        PatchResult<T>.Set set => new StepResult.Write(scope.Write(key, set, old)),
        PatchResult<T>.Other { End: var end } => end.Kind switch
        {
            PatchKind.Unchanged => new StepResult.Read(Guarded: false),
            PatchKind.Delete => new StepResult.Delete(),
            PatchKind.Ignore => new StepResult.Ignore(),
            PatchKind.RetryLater => new StepResult.RetryLater(end.Reason),
            PatchKind.Abort => new StepResult.Abort(end.Code, end.Reason),
            _ => throw new InvalidOperationException($"{end.Kind} is not a patch result."),
        },
        var other => throw new InvalidOperationException($"A patch returned {other?.ToString() ?? "null"}."),
    };
}

/// <summary>A check.</summary>
internal sealed class RequireStep<T>(SingleKey<T> key, Func<Lookup<T>, Requirement> check)
    : PatchStep(key.Key, key.Form.Scope, key.Form.Template)
{
    public override StepResult Run(KeyState? old, PatchScope scope) => check(scope.Read(old, key.Form)) switch
    {
        { Kind: RequirementKind.Met } => new StepResult.Read(Guarded: true),
        { Kind: RequirementKind.Retry } retry => new StepResult.RetryLater(retry.Reason),
        { Kind: RequirementKind.Abort } abort => new StepResult.Abort(abort.Code, abort.Reason),
        var other => throw new InvalidOperationException($"A check returned {other?.ToString() ?? "null"}."),
    };
}
