using System.Net.Http.Headers;

namespace ActorOrchestrator.TestSupport;

/// <summary>A cluster secret in a temporary folder.</summary>
public sealed class SecretFile : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-secret-");

    /// <param name="digits">Each stands for one secret, which repeats it.</param>
    public SecretFile(string digits = "1") => Write(digits);

    public string Path => System.IO.Path.Combine(_folder.FullName, "secret.key");

    public string Token => ClusterSecret.Find(Path).Read().Token;

    /// <summary>A client that shows the token of the user's own secret, which a server without settings has.</summary>
    public static HttpClient SignedInClient() => new(new SocketsHttpHandler { UseProxy = false })
    {
        DefaultRequestHeaders =
        {
            Authorization = new AuthenticationHeaderValue("Bearer", ClusterSecret.Find().Read().Token),
        },
    };

    /// <summary>Replaces the file at once.</summary>
    public void Write(string digits) => ClusterSecret.WritePrivate(
        Path, string.Concat(digits.Select(digit => new string(digit, 64) + "\n")), overwrite: true);

    public void Dispose() => _folder.Delete(recursive: true);
}
