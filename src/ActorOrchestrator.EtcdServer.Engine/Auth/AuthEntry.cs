using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Requests of the Auth service inside of entries.</summary>
internal static class AuthEntry
{
    // etcd's numbers for what concerns users and roles.
    private const int First = 1000;
    private const int Last = 1299;

    private static ImmutableArray<FieldDescriptor> Fields { get; } =
    [
        .. InternalRaftRequest.Descriptor.Fields.InFieldNumberOrder()
            .Where(field => field.FieldNumber is >= First and <= Last),
    ];

    /// <summary>Puts a request into an entry that has no header yet.</summary>
    public static InternalRaftRequest Close(IMessage change)
    {
        var entry = new InternalRaftRequest();
        Fields.Single(field => field.MessageType == change.Descriptor).Accessor.SetValue(entry, change);
        return entry;
    }

    /// <summary>Takes the request out of an entry.</summary>
    public static IMessage Open(InternalRaftRequest entry) =>
        Fields.Select(field => field.Accessor.GetValue(entry)).OfType<IMessage>().First();
}
