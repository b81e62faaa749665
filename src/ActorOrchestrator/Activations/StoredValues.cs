using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>The rules by which two versions of a program share the values and checkpoints of jobs. Pure.</summary>
internal static class StoredValues
{
    // With 100 saves in a transaction, several of the largest still fit into etcd's request.
    public const int MaxCheckpointBytes = 256 * 1024;

    // A checkpoint that cannot be read must not be taken for none: the job would begin again, and overwrite it.
    public static T Read<T>(ICodec<T> codec, ByteString bytes, string what) => Read(codec, bytes, what, out _);

    /// <param name="mayHaveUnknown">False if <see cref="Merge"/> would keep nothing of these bytes.</param>
    public static T Read<T>(ICodec<T> codec, ByteString bytes, string what, out bool mayHaveUnknown)
    {
        try
        {
            mayHaveUnknown = true;
            return codec is CheckedJson<T> json ? json.Read(bytes.Span, out mayHaveUnknown) : codec.Read(bytes.Span);
        }
        catch (Exception fault)
        {
            throw new JobException(
                "AO-JOB-0303", $"Its {what} cannot be read as {typeof(T).Name}: {fault.Message}", cause: fault);
        }
    }

    /// <summary>Adds the members of a stored value that this program does not know to the value that replaces it.
    /// </summary>
    /// <param name="codec">Has read the stored value, and written the new one.</param>
    /// <param name="stored">Null if there is none.</param>
    /// <param name="written">The new value.</param>
    /// <exception cref="UnknownMemberException">Only a version that knows a member can make this change.</exception>
    public static ByteString Merge<T>(ICodec<T> codec, ByteString? stored, ByteString written)
    {
        if (stored is null)
        {
            return written;
        }

        ReadOnlySpan<byte> merged = codec is CheckedJson<T> json
            ? json.KeepUnknown(stored.Span, written.Span, leavesUnchanged: false)
            : codec.KeepUnknown(stored.Span, written.Span);
        return merged == written.Span ? written : ByteString.CopyFrom(merged);
    }

    /// <summary>The same for a job, whose callers expect a <see cref="JobException"/>.</summary>
    public static ByteString MergeForJob<T>(ICodec<T> codec, ByteString? stored, ByteString written)
    {
        try
        {
            return Merge(codec, stored, written);
        }
        catch (UnknownMemberException refusal)
        {
            throw new JobException("AO-JOB-0303", $"{typeof(T).Name} is not stored: {refusal.Message}", cause: refusal);
        }
    }

    /// <summary>What a put stores. If the stored value means the same to this program, its bytes stay, so a deploy that
    /// only adds an optional member neither restarts a job nor repeats a finished one.</summary>
    public static ByteString Reconcile<T>(ICodec<T> codec, ByteString stored, ByteString written)
    {
        if (stored == written)
        {
            return stored;
        }

        ByteString normalized;
        try
        {
            normalized = codec.Encode(codec.Read(stored.Span));
        }
        catch (Exception)
        {
            // A codec may throw anything. Putting a new value is the way to repair one that cannot be read.
            return written;
        }

        return normalized == written ? stored : MergeForJob(codec, stored, written);
    }

    /// <summary>Whether a put only spells out the defaults of members that the stored value lacks. If such a put
    /// replaces a value that was refused as a possible rename, a finished job must not run again.</summary>
    public static bool OnlyAddsDefaults<T>(ICodec<T> codec, ByteString stored, ByteString written)
    {
        try
        {
            return codec is CheckedJson<T> json && json.Encode(json.ReadUnchecked(stored.Span)) == written;
        }
        catch (Exception)
        {
            // A constructor may throw anything. A value that cannot be read at all differs from every other.
            return false;
        }
    }

    /// <exception cref="JobException">It is too large.</exception>
    public static void RequireCheckpointSize(string id, ByteString checkpoint, string what = "checkpoint")
    {
        if (checkpoint.Length > MaxCheckpointBytes)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"The {what} of {id} has {checkpoint.Length} bytes. Allowed: up to {MaxCheckpointBytes}. Store the "
                + "data elsewhere, and save where it is.");
        }
    }
}
