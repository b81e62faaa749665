using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The list in a stored object that names the members which its last writer kept without knowing them.
/// </summary>
internal static class CarriedMembers
{
    // Not "$carried": the serializer refuses unknown names with a dollar sign in polymorphic objects.
    public const string Name = "@carried";

    /// <summary>Appends the list to an open object, behind the members that it names.</summary>
    public static void Write(IEnumerable<JsonProperty> members, IBufferWriter<byte> to)
    {
        to.Write(",\"@carried\":["u8);
        foreach ((int index, JsonProperty member) in members.Index())
        {
            to.Write(index > 0 ? ",\""u8 : "\""u8);
            to.Write(JsonMarshal.GetRawUtf8PropertyName(member));
            to.Write("\""u8);
        }

        to.Write("]"u8);
    }
}
