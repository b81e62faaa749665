using System.Reflection;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Tests.Keys.Snapshots;

/// <summary>Looks at the nodes of a map, which nobody else may see.</summary>
internal static class KeyMapShape
{
    private const int WidthMax = 64;
    private const int WidthMin = 16;

    /// <summary>All leaves are equally deep, no node is too wide, and no two neighbours are both nearly
    /// empty.</summary>
    public static void Check(KeyMap map)
    {
        object[] level = Root(map) is { } root ? [root] : [];
        while (level.Length > 0)
        {
            Assert.All(level, node => Assert.InRange(Width(node), 1, WidthMax));
            object[][] below = [.. level.Select(Children)];
            Assert.True(below.All(children => children.Length == 0) || below.All(children => children.Length > 0));
            foreach (object[] children in below)
            {
                Assert.DoesNotContain(
                    children.Zip(children.Skip(1)),
                    pair => Width(pair.First) < WidthMin && Width(pair.Second) < WidthMin);
            }

            level = [.. below.SelectMany(children => children)];
        }
    }

    public static int Leaves(KeyMap map) => Root(map) is { } root ? Leaves(root) : 0;

    /// <summary>The first key of a node below the root.</summary>
    public static EtcdKey FirstOf(KeyMap map, int child)
    {
        object node = Children(Root(map)!)[child];
        return (EtcdKey)node.GetType().GetProperty("First")!.GetValue(node)!;
    }

    private static int Leaves(object node) => Children(node) is { Length: > 0 } below ? below.Sum(Leaves) : 1;

    private static object? Root(KeyMap map) =>
        typeof(KeyMap).GetField("_root", BindingFlags.NonPublic | BindingFlags.Instance)!.GetValue(map);

    private static int Width(object node) => (int)node.GetType().GetProperty("Width")!.GetValue(node)!;

    private static object[] Children(object node) =>
        node.GetType().GetProperty("Children")?.GetValue(node) as object[] ?? [];
}
