using System.Globalization;

namespace ActorOrchestrator.Cluster;

/// <summary>One run of an actor system at an address. As text: <c>akka.tcp://shop@host:4053#1234</c>.</summary>
internal readonly record struct NodeId(string Address, long Uid)
{
    /// <returns>Null if the text is not one.</returns>
    public static NodeId? Parse(string text) => text.LastIndexOf('#') is > 0 and var mark
        && long.TryParse(text.AsSpan(mark + 1), CultureInfo.InvariantCulture, out long uid)
            ? new NodeId(text[..mark], uid)
            : null;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Address}#{Uid}");
}
