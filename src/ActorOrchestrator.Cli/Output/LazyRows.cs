using System.Collections;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Makes each row when it is read, so that a long list is in memory only once.</summary>
internal sealed class LazyRows<T>(IReadOnlyList<T> items, Func<T, Row> rowOf) : IReadOnlyList<Row>
{
    public int Count => items.Count;

    public Row this[int index] => rowOf(items[index]);

    public IEnumerator<Row> GetEnumerator() => items.Select(rowOf).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
