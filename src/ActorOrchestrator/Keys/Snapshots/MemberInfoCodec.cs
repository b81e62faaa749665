using System.Buffers;
using System.Text.Json;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>The JSON of member keys. Other programs write them too, so all but the id may be missing.</summary>
internal sealed class MemberInfoCodec : ICodec<MemberInfo>
{
    private readonly ICodec<MemberInfo> _json = OwnJson.Of(MemberJson.Default.MemberInfo);

    public static MemberInfoCodec Instance { get; } = new();

    public void Write(MemberInfo value, IBufferWriter<byte> to) => _json.Write(value, to);

    public MemberInfo Read(ReadOnlySpan<byte> from) =>
        JsonSerializer.Deserialize(from, MemberJson.Default.MemberInfo) is { Id: not null } info
            ? info with
            {
                Address = info.Address ?? "",
                Version = info.Version ?? "",
                Incarnation = info.Incarnation ?? "",
            }
            : throw new FormatException("It has no id.");
}
