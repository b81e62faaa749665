using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>The state of a line of an import, on its way to the host that has the codec. Pure.</summary>
/// <param name="Bytes">As they would be stored, with the prefix of their version.</param>
internal sealed record ImportedState(LineForm Form, ByteString Bytes)
{
    /// <exception cref="JobException">It is damaged, or a newer release has written it.</exception>
    public static ImportedState Decode(ReadOnlySpan<byte> order) =>
        order.Length > 0 && Enum.IsDefined((LineForm)order[0])
            ? new((LineForm)order[0], ByteString.CopyFrom(order[1..]))
            : throw new JobException("AO-JOB-0303", "The line is damaged, or a newer release of ao has sent it.");

    public byte[] Encode() => [(byte)Form, .. Bytes.Span];

    /// <summary>What is to be stored for it.</summary>
    /// <exception cref="JobException">It does not fit the type.</exception>
    public ByteString ToStored<TState>(ICodec<TState> codec)
    {
        if (Form is LineForm.AsExported)
        {
            _ = StoredValues.Read(codec, Bytes, "state");
            return Bytes;
        }

        return codec.Encode(
            codec is CheckedJson<TState> json ? ReadStrictly(json) : StoredValues.Read(codec, Bytes, "state"));
    }

    private TState ReadStrictly<TState>(CheckedJson<TState> json)
    {
        // Taken for version 1, a line in today's shape would be changed by the upgrades.
        string type = TypeNames.Of(typeof(TState));
        if (Form is LineForm.WithoutVersion && json.Versions.Current > 1)
        {
            throw new JobException(
                "AO-JOB-0303",
                $"{type} has upgrades, so the line needs a version. Add \"version\":{json.Versions.Current} if its "
                    + "state has today's shape, or else the version of the shape that it has.");
        }

        try
        {
            return json.ReadStrictly(Bytes.Span);
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // Constructors and upgrades may throw anything.
            throw new JobException(
                "AO-JOB-0303",
                $"Its state must have exactly the members of {type}, as in a line of `ao entity export`: "
                    + fault.Message,
                cause: fault);
        }
    }
}

/// <summary>How the host reads a line. The numbers are stored.</summary>
internal enum LineForm
{
    /// <summary>Strictly, because a person or another program may have written it.</summary>
    WithVersion = 'v',

    /// <summary>Strictly, and only for a type without upgrades.</summary>
    WithoutVersion = 'n',

    /// <summary>Like a stored state, which may have members that the type lacks. Its bytes stay as they are.</summary>
    AsExported = 'e',
}
