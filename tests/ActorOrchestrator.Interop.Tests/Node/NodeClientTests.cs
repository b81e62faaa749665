namespace ActorOrchestrator.Interop.Tests.Node;

/// <summary>
/// Goal: a client that is neither ours nor etcd's works with the embedded server as with etcd (B8).
/// Method: a program on Node.js, with the npm package etcd3, writes what it sees; both servers make it write the same.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class NodeClientTests
{
    private static readonly string Sources = Path.Combine(AppContext.BaseDirectory, "Node");

    [Fact]
    public async Task The_npm_client_sees_the_same_of_both()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-node-");
        try
        {
            foreach (string file in Directory.GetFiles(Sources))
            {
                File.Copy(file, Path.Combine(folder.FullName, Path.GetFileName(file)));
            }

            await RunAsync("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", folder.FullName);
            List<string> seen = [];
            foreach (EtcdBinary binary in new[] { EtcdBinary.First, EtcdBinary.Embedded })
            {
                await using ServerProcess server = await ServerProcess.StartAsync(new() { Binary = binary });
                seen.Add(await RunAsync("node", Path.Combine(folder.FullName, "client.mjs"), $"{server.Endpoint}"));
            }

            Assert.Contains("txn: true", seen[0], StringComparison.Ordinal);
            Assert.EndsWith("deleted: \"2\"", seen[0], StringComparison.Ordinal);
            Assert.Equal(seen[0], seen[1]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<string> RunAsync(string program, params string[] arguments)
    {
        await using var process = ToolProcess.Start(program, arguments);
        await process.EndAsync($"the end of {program}");
        return process.ExitCode == 0
            ? process.Output
            : throw new InvalidOperationException($"{program} ended with {process.ExitCode}:\n{process.Output}");
    }
}
