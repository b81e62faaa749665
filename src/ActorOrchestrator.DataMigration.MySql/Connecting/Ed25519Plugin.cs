using System.Text;
using ActorOrchestrator.MySql.Connecting;
using MySqlConnector.Authentication;

namespace ActorOrchestrator.DataMigration.MySql.Connecting;

/// <summary>MariaDB's ed25519 login for the driver, which lacks it. One account then serves SQL and the log.</summary>
internal sealed class Ed25519Plugin : IAuthenticationPlugin3
{
    private static readonly Lazy<bool> Registered = new(TryRegister);

    public string Name => "client_ed25519";

    /// <summary>Registers it once: the driver has one list for the whole process.</summary>
    public static void Register() => _ = Registered.Value;

    public byte[] CreateResponse(string password, ReadOnlySpan<byte> authenticationData) =>
        Ed25519.Sign(Encoding.UTF8.GetBytes(password), authenticationData.ToArray());

    public void CreateResponseAndPasswordHash(
        string password, ReadOnlySpan<byte> authenticationData, out byte[] authenticationResponse,
        out byte[] passwordHash)
    {
        authenticationResponse = CreateResponse(password, authenticationData);
        passwordHash = Ed25519.PublicKey(Encoding.UTF8.GetBytes(password));
    }

    private static bool TryRegister()
    {
        try
        {
            AuthenticationPlugins.Register(new Ed25519Plugin());
            return true;
        }
        catch (ArgumentException)
        {
            // The application has registered one under this name, which does the same.
            return false;
        }
    }
}
