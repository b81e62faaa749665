namespace ActorOrchestrator;

/// <summary>A patch result without a value, which fits a key of any type. It converts from and to
/// <see cref="PatchEnd"/>, its older name.</summary>
/// <example><code>static PatchResult Sold() => Patch.Abort("SOLD", "It is sold out.");</code></example>
/// <param name="Kind">What happens to the key or the group.</param>
/// <param name="Code">The code of an abort.</param>
/// <param name="Reason">The reason for an abort or a retry.</param>
public sealed record PatchResult(PatchKind Kind, string Code, string Reason)
{
    /// <inheritdoc cref="FromPatchEnd"/>
    public static implicit operator PatchResult(PatchEnd end) => FromPatchEnd(end);

    /// <inheritdoc cref="ToPatchEnd"/>
    public static implicit operator PatchEnd(PatchResult result) => ToPatchEnd(result);

    /// <summary>Converts from the older type.</summary>
    public static PatchResult FromPatchEnd(PatchEnd end)
    {
        ArgumentNullException.ThrowIfNull(end);
        return new PatchResult(end.Kind, end.Code, end.Reason);
    }

    /// <summary>Converts to the older type.</summary>
    public static PatchEnd ToPatchEnd(PatchResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return new PatchEnd(result.Kind, result.Code, result.Reason);
    }
}
