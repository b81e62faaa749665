using ActorOrchestrator.Cli.Commands.Endpoint;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store defrag</c>.</summary>
internal sealed class StoreDefrag : EndpointVerb
{
    public StoreDefrag()
        : base("defrag", "Reclaims the space left by deleted and compacted keys.", "ao store defrag")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        ImmutableArray<EtcdEndpoint> endpoints = await EndpointsAsync(call, etcd, stop);
        var preview = new Report(["endpoint"], [.. endpoints.Select(endpoint => new Row(endpoint.ToString()))])
        {
            Note = "They will be rewritten one at a time. An etcd member serves no requests while it is rewritten.",
        };
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        var answers = ImmutableArray.CreateBuilder<Answer<DefragmentResponse>>();
        Printer.RowStream lines = call.Printer.Begin("endpoint", new("took", "s"));
        foreach (EtcdEndpoint endpoint in endpoints)
        {
            // It takes as long as the store is large; Ctrl+C ends the waiting.
            Answer<DefragmentResponse> answer = await AskOneAsync(call, etcd, endpoint, (client, one) =>
                client.Maintenance.DefragmentAsync(one with { Deadline = Timeout.InfiniteTimeSpan }, stop).AsTask());
            answers.Add(answer);
            if (answer.Value is not null)
            {
                lines.Write([new Row(endpoint.ToString(), answer.Took)]);
            }
        }

        return Exit(call, answers.ToImmutable());
    }
}
