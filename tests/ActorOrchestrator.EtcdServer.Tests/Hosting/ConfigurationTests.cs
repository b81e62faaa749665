using System.Net.Security;
using ActorOrchestrator.EtcdServer.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.EtcdServer.Tests.Hosting;

/// <summary>
/// Goal: the section EmbeddedEtcd sets the options or is refused by name, and decides what a process runs.
/// Method: command lines as the configuration; no server is started.
/// </summary>
public sealed class ConfigurationTests
{
    private const string Three =
        "InitialCluster=a=https://a.shop:2380,b=https://b.shop:2380,c=https://10.0.0.3:7001";

    [Fact]
    public void Each_kind_of_setting_is_read_and_lists_replace_their_defaults()
    {
        EtcdServerOptions read = Bind(
            "name=n1 ListenClientUrls=http://127.0.0.1:0,https://[::1]:9 InitialAdvertisePeerUrls:0=http://n1:2380 "
            + "ElectionTimeout=1.5s AuthTokenTtl=00:10:00 Durability=none QuotaBackendBytes=5 ForceNewCluster=true "
            + "Tls:CertFile=c Tls:KeyFile=k Tls:ClientCertAuth=true Tls:CipherSuites=TLS_AES_128_GCM_SHA256");

        Assert.Equal([new("127.0.0.1", 0, false), new EtcdEndpoint("::1", 9, true)], read.ListenClientUrls);
        Assert.Equal(["http://n1:2380"], read.InitialAdvertisePeerUrls);
        Assert.Equal(
            ("n1", 1.5, 10.0, Durability.None, 5L, true),
            (read.Name, read.ElectionTimeout.TotalSeconds, read.AuthTokenTtl.TotalMinutes, read.Durability,
                read.QuotaBackendBytes, read.ForceNewCluster));
        Assert.Equal(("c", "k", true), (read.Tls!.CertFile, read.Tls.KeyFile, read.Tls.ClientCertAuth));
        Assert.Equal([TlsCipherSuite.TLS_AES_128_GCM_SHA256], read.Tls.CipherSuites);
    }

    [Theory]
    [InlineData("DataFolder=x", "EmbeddedEtcd:DataFolder is not a setting")]
    [InlineData("Log=x", "EmbeddedEtcd:Log is not a setting")]
    [InlineData("Tls:CertFile=c Tls:KeyFile=k Tls:Ca=x", "EmbeddedEtcd:Tls:Ca is not a setting")]
    [InlineData("Tls:CertFile=c", "EmbeddedEtcd:Tls is invalid")]
    [InlineData("ListenClientUrls:0=ftp://x", "EmbeddedEtcd:ListenClientUrls is invalid")]
    [InlineData("ElectionTimeout=10", "EmbeddedEtcd:ElectionTimeout is invalid. '10' needs a unit")]
    [InlineData("MaxTxnOps=99999999999", "EmbeddedEtcd:MaxTxnOps is invalid")]
    [InlineData("Durability=7", "EmbeddedEtcd:Durability is invalid")]
    [InlineData("Name:0=x", "EmbeddedEtcd:Name is invalid")]
    [InlineData("InitialCluster=", "EmbeddedEtcd:InitialCluster is invalid. It is empty")]
    [InlineData("DataDir=", "EmbeddedEtcd:DataDir is invalid")]
    public void An_unknown_or_invalid_setting_is_refused_by_name(string settings, string says) =>
        Assert.Contains(says, Assert.Throws<ServerException>(() => Bind(settings)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("ConnectionStrings:etdc=x", "ConnectionStrings:etcd")]
    [InlineData("CONNECTIONSTRINGS_ETCD=x", "ConnectionStrings:etcd")]
    [InlineData("EmbededEtcd:InitialCluster:0=x", "EmbeddedEtcd:InitialCluster")]
    [InlineData("Embedded-Etcd:Tls:CertFile=x", "EmbeddedEtcd:Tls")]
    [InlineData("ConnectionStrings:etcd2=x", null)]
    [InlineData("EmbeddedEtcd_DataDir=x EmbeddedEtcd:DataDir=y", null)]
    [InlineData("ConnectionStrings:etl=x ConnectionStrings:db=x EMBEDDED_ETCD_PORT=1 ETCD_NAME=x", null)]
    public void A_setting_that_was_meant_to_choose_the_store_is_not_ignored(string settings, string? meant)
    {
        IConfiguration configuration = new ConfigurationBuilder().AddCommandLine(settings.Split(' ')).Build();

        Exception? refused = Xunit.Record.Exception(() => MisspelledSettings.ThrowIfAny(configuration));

        Assert.Equal(meant, refused?.Message.Split("Did you mean ")[1].Split('?')[0]);
    }

    [Fact]
    public void The_standard_binder_reads_endpoints_too()
    {
        var options = new EtcdServerOptions();

        SectionOf("ListenMetricsUrls:0=http://127.0.0.1:9").Bind(options);

        Assert.Equal([new EtcdEndpoint("127.0.0.1", 9, false)], options.ListenMetricsUrls);
    }

    [Theory]
    [InlineData("B", "b", "https://0.0.0.0:2379", "https://b.shop:2379", "https://0.0.0.0:2380")]
    [InlineData("c", "c", "https://10.0.0.3:7000", "https://10.0.0.3:7000", "https://10.0.0.3:7001")]
    public void A_member_takes_its_name_from_its_machine_and_its_addresses_from_the_cluster(
        string machine, string name, string listens, string advertises, string listensForPeers)
    {
        EtcdServerOptions options = Bind(Three);

        var plan = StorePlan.Of(options, hasConnectionString: false, machine);

        Assert.Null(plan.WhyNoServer);
        Assert.Equal("https://a.shop:2379,https://b.shop:2379,https://10.0.0.3:7000", $"{plan.Members}");
        Assert.Equal(
            (name, listens, advertises, listensForPeers),
            (options.Name, $"{options.ListenClientUrls.Single()}", options.AdvertiseClientUrls.Single(),
                $"{options.ListenPeerUrls.Single()}"));
    }

    [Theory]
    [InlineData("DataDir=d", false, true, false)]
    [InlineData("DataDir=d", true, false, false)]
    [InlineData(Three + " Name=d", false, false, true)]
    [InlineData(Three + " ListenClientUrls=http://0.0.0.0:9", true, true, false)]
    public void A_connection_string_replaces_a_private_store_but_not_a_member(
        string settings, bool hasConnectionString, bool runsServer, bool namesMembers)
    {
        var plan = StorePlan.Of(Bind(settings), hasConnectionString, machine: "a");

        Assert.Equal((runsServer, namesMembers), (plan.WhyNoServer is null, plan.Members is not null));
    }

    [Theory]
    [InlineData("Name=a", "No etcd is configured")]
    [InlineData(Three + " ListenClientUrls=http://0.0.0.0:9", "expect this member at https://a.shop:2379")]
    [InlineData("InitialCluster=a=https://a:2380,b=http://b:2380", "The member at http://b:2380 would let anyone")]
    [InlineData("InitialCluster=a=http://a:2380,b", "InitialCluster is 'b'")]
    public void Settings_that_cannot_work_together_are_refused(string settings, string says)
    {
        var refused = Assert.Throws<ServerException>(
            () => StorePlan.Of(Bind(settings), hasConnectionString: false, machine: "a"));

        Assert.Contains(says, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http", "http://a:2379,http://b:2379")]
    [InlineData("https", "https://a:2379,https://b:2379,http://a:2379,http://b:2379")]
    public void Insecure_allows_plaintext_and_reaches_members_that_still_serve_it(string scheme, string endpoints)
    {
        EtcdServerOptions options = Bind($"Insecure=true InitialCluster=a={scheme}://a:2380,b={scheme}://b:2380");

        var plan = StorePlan.Of(options, hasConnectionString: false, machine: "a");

        new AccessRules(options).ThrowIfUnprotected();
        Assert.Equal(endpoints, $"{plan.Members}");
    }

    private static EtcdServerOptions Bind(string settings)
    {
        var options = new EtcdServerOptions { Secret = ClusterSecret.Find("never-read.key") };
        SectionBinder.Bind(SectionOf(settings), options);
        return options;
    }

    private static IConfigurationSection SectionOf(string settings) => new ConfigurationBuilder()
        .AddCommandLine([.. settings.Split(' ').Select(setting => $"EmbeddedEtcd:{setting}")])
        .Build().GetSection("EmbeddedEtcd");
}
