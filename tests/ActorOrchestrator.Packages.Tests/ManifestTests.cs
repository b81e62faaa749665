using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: the containers of docs/operate start: with a secret file that <c>ao</c> accepts, and after a reboot.
/// Method: the manifests are read; no container runs.
/// </summary>
public sealed class ManifestTests
{
    [Fact]
    public void Every_container_gets_a_secret_file_that_only_its_user_or_group_can_read()
    {
        string[] pods =
        [
            .. Checkout.Read("docs/operate/kubernetes.yaml").Split("\n---\n")
                .Where(manifest => manifest.Contains("secretName: ao-secret-key", StringComparison.Ordinal)),
        ];

        Assert.NotEmpty(pods);
        Assert.All(pods, pod => Assert.Matches(@"(?s)fsGroup: 1654\n.*defaultMode: 0440\n", pod));
        Assert.All(ComposeServices(), service =>
        {
            var secret = (Dictionary<object, object>)Assert.Single((List<object>)service["secrets"]);
            Assert.Equal("1654 0400", $"{secret["uid"]} {secret["mode"]}");
        });
    }

    [Fact]
    public void The_containers_of_Compose_start_again_after_a_reboot() =>
        Assert.All(ComposeServices(), service => Assert.Equal("unless-stopped", service["restart"]));

    internal static IEnumerable<Dictionary<object, object>> ComposeServices()
    {
        var parser = new MergingParser(new Parser(new StringReader(Checkout.Read("docs/operate/compose.yaml"))));
        var compose = new DeserializerBuilder().Build().Deserialize<Dictionary<string, object>>(parser);
        return ((Dictionary<object, object>)compose["services"]).Values.Cast<Dictionary<object, object>>();
    }
}
