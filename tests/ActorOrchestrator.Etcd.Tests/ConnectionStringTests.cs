namespace ActorOrchestrator.Etcd.Tests;

/// <summary>
/// Goal: one text gives endpoints, login and TLS, and what is wrong with it is named without showing the password.
/// Method: examples.
/// </summary>
public sealed class ConnectionStringTests
{
    [Theory]
    [InlineData("Endpoints=https://a:1,https://b:2;")]
    [InlineData("https://a:1, https://b:2 ;")]
    public void All_settings_are_read(string start)
    {
        EtcdClientOptions read = ConnectionString.Parse(
            start + "user=shop; Password=\"p;a=s@s\";CaFile=ca;CertificateFile=crt;KeyFile=key;ServerName=etcd");

        Assert.Equal([new("a", 1, true), new EtcdEndpoint("b", 2, true)], read.Endpoints);
        Assert.Equal(
            ("shop", "p;a=s@s", "ca", "crt", "key", "etcd"),
            (read.User, read.Password, read.Tls.CaFile, read.Tls.CertificateFile, read.Tls.KeyFile,
                read.Tls.ServerName));
    }

    [Theory]
    [InlineData("Endpoints=a;Pasword=hunter2", "unknown name in setting 2")]
    [InlineData("Endpoints=a;Password=x;hunter2=y", "unknown name in setting 3")]
    [InlineData("Endpoints=a;User=shop Password=hunter2", "another setting inside setting 2")]
    [InlineData("Endpoints=https://a;CaFile=ca.crt,password = hunter2", "another setting inside setting 2")]
    [InlineData("User=shop;Password=hunter2", "has no Endpoints")]
    [InlineData("Endpoints=a,Password=hunter2", "semicolons")]
    [InlineData("Endpoints=a;Password=x;hunter2", "in quotes")]
    [InlineData("Endpoints=http://shop:hunter2@a", "contains a user or password")]
    [InlineData("Endpoints=https://a,b;CaFile=ca;Password=hunter2", "http://b:2379 is not https")]
    public void A_mistake_is_named(string text, string says)
    {
        string message = Assert.Throws<FormatException>(() => ConnectionString.Parse(text)).Message;

        Assert.Contains(says, message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", message, StringComparison.Ordinal);
    }
}
