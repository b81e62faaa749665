using System.Buffers;
using System.Runtime.ExceptionServices;
using ActorOrchestrator.Reactors.Commands;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator;

/// <summary>
/// Writes single keys through an orchestrator, so that a web request or a command line can change a reactor's keys.
/// </summary>
/// <remarks>
/// Can be called on any member. The leader commits the write on behalf of the reactor whose prefix contains the key
/// (the longest prefix, if there are several), so it is fenced like the reactor's own writes. Any other member forwards
/// the write to the leader through etcd, and withdraws it if no leader takes it in time; see
/// <see cref="AdvancedOrchestratorOptions.AskTimeout"/>. Writes of one key through one member are carried out in the
/// order of the calls. A reactor itself returns its writes from <see cref="IReactor.Tick"/> instead.
/// </remarks>
/// <example>
/// <code>
/// app.MapPut("/orders/{id}", async (string id, Order order, IOrchestrator orders) =>
///     await orders.PutAsync(Orders, id, order) is { IsDone: true } ? Results.Ok() : Results.StatusCode(503));
/// </code>
/// </example>
public static class WriteClient
{
    /// <summary>Writes a value, regardless of the key's current value.</summary>
    /// <param name="orchestrator">The orchestrator whose reactor owns the key.</param>
    /// <param name="family">The kind of the key.</param>
    /// <param name="id">The id of the key.</param>
    /// <param name="value">The value. If its codec throws, the exception propagates and nothing is written.</param>
    /// <param name="cancel">Stops waiting; the outcome of the write is then unknown.</param>
    /// <exception cref="ArgumentException">The id is empty as text.</exception>
    public static ValueTask<WriteResult> PutAsync<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family, TId id, T value, CancellationToken cancel = default)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return orchestrator.PutAsync(family.At(id), value, cancel);
    }

    /// <summary>Writes a value, regardless of the key's current value.</summary>
    /// <param name="orchestrator">The orchestrator whose reactor owns the key.</param>
    /// <param name="key">The key.</param>
    /// <param name="value">The value. If its codec throws, the exception propagates and nothing is written.</param>
    /// <param name="cancel">Stops waiting; the outcome of the write is then unknown.</param>
    public static ValueTask<WriteResult> PutAsync<T>(
        this IOrchestrator orchestrator, SingleKey<T> key, T value, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(key);

        // The mistake of a value belongs to who made it, not to the log of the leader.
        var encoded = new ArrayBufferWriter<byte>();
        key.Form.Codec.Write(value, encoded);
        PatchGroup put = GroupOf("put", key, _ => Patch.Set(value));
        return WriteAsync(orchestrator, put with { IsBlind = true, BlindValue = encoded.WrittenMemory }, cancel);
    }

    /// <summary>Deletes a key. Deleting an absent key succeeds.</summary>
    /// <inheritdoc cref="PutAsync{TId, T}"/>
    public static ValueTask<WriteResult> DeleteAsync<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family, TId id, CancellationToken cancel = default)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return orchestrator.DeleteAsync(family.At(id), cancel);
    }

    /// <summary>Deletes a key. Deleting an absent key succeeds.</summary>
    /// <inheritdoc cref="PutAsync{T}"/>
    public static ValueTask<WriteResult> DeleteAsync<T>(
        this IOrchestrator orchestrator, SingleKey<T> key, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(key);
        PatchGroup delete = GroupOf("delete", key, static _ => Patch.Delete);
        return WriteAsync(orchestrator, delete with { IsBlind = true }, cancel);
    }

    /// <summary>Updates a key from its current value, without losing concurrent changes.</summary>
    /// <param name="orchestrator">The orchestrator whose reactor owns the key.</param>
    /// <param name="family">The kind of the key.</param>
    /// <param name="id">The id of the key.</param>
    /// <param name="change">
    /// Maps the old value to the new one: <c>old =&gt; Patch.Set(old.OrElse(0) + 1)</c>. It must be pure and must not
    /// block: it is called again after a conflict, possibly on another thread. If it throws, the exception propagates
    /// and nothing is written. <see cref="Patch.Abort"/> results in <see cref="WriteResult.Refused"/>.
    /// </param>
    /// <param name="cancel">Stops waiting; the outcome of the write is then unknown.</param>
    /// <exception cref="ArgumentException">The id is empty as text.</exception>
    public static ValueTask<WriteResult> UpdateAsync<TId, T>(
        this IOrchestrator orchestrator, KeyFamily<TId, T> family, TId id, Func<Lookup<T>, PatchResult<T>> change,
        CancellationToken cancel = default)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return orchestrator.UpdateAsync(family.At(id), change, cancel);
    }

    /// <param name="orchestrator">The orchestrator whose reactor owns the key.</param>
    /// <param name="key">The key.</param>
    /// <param name="change">From the old value to the new one.</param>
    /// <param name="cancel">Stops waiting; the outcome of the write is then unknown.</param>
    /// <inheritdoc cref="UpdateAsync{TId, T}"/>
    public static async ValueTask<WriteResult> UpdateAsync<T>(
        this IOrchestrator orchestrator, SingleKey<T> key, Func<Lookup<T>, PatchResult<T>> change,
        CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(change);
        ExceptionDispatchInfo? thrown = null;
        WriteResult result = await WriteAsync(orchestrator, GroupOf("update", key, Caught), cancel)
            .ConfigureAwait(false);
        thrown?.Throw();
        return result;

        PatchResult<T> Caught(Lookup<T> old)
        {
            try
            {
                thrown = null;
                return change(old);
            }
            catch (Exception fault)
            {
                thrown = ExceptionDispatchInfo.Capture(fault);
                return Patch.Abort("AO-TXN-3021", fault.Message);
            }
        }
    }

    // An absent key that leases delete may have come and gone meanwhile: it is absent, and that is all that counts.
    private static PatchGroup GroupOf<T>(string verb, SingleKey<T> key, Func<Lookup<T>, PatchResult<T>> patch) =>
        WriteGroup.Of(verb, key.Key).Mutate(
            key.Form.Scope is KeyScope.Owned ? key : new(key.Key, key.Form with { Scope = KeyScope.Owned }), patch);

    private static async ValueTask<WriteResult> WriteAsync(
        IOrchestrator orchestrator, PatchGroup group, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        try
        {
            return WriteGroup.ResultOf(
                await orchestrator.AskAsync(new Submit([group]), cancel).ConfigureAwait(false));
        }
        catch (TimeoutException)
        {
            return new WriteResult.Unknown(
                "AO-ORC-0105", "The orchestrator did not answer in time. It may still be written.");
        }
    }
}
