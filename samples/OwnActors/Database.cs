using System.Collections.Concurrent;

namespace OwnActors;

/// <summary>Stands for your database. That one is shared by all processes, and checks the token in the transaction
/// that writes.</summary>
internal sealed class Database
{
    private readonly ConcurrentDictionary<string, long> _highest = new(StringComparer.Ordinal);

    public Task WriteAsync(string writer, string data, long token, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        if (_highest.AddOrUpdate(writer, token, (_, seen) => Math.Max(seen, token)) > token)
        {
            throw new InvalidOperationException($"{writer} has a later owner than that of token {token}.");
        }

        return Console.Out.WriteLineAsync($"{writer}, token {token}: {data}", cancel);
    }
}
