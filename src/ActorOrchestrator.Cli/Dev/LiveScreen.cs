using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>A terminal that shows one picture after the other, and is afterwards as it was before.</summary>
internal sealed class LiveScreen : IDisposable
{
    private const string Begin = "\e[?1049h\e[?25l"; // A second screen, without a cursor.
    private const string End = "\e[?25h\e[?1049l";
    private const string Home = "\e[H";
    private const string RestOfLine = "\e[K";
    private const string RestOfScreen = "\e[J";

    private readonly Shell _shell;
    private string _shown = "";

    public LiveScreen(Shell shell)
    {
        _shell = shell;
        Write(Begin);
    }

    /// <summary>Draws a cluster, if it looks other than before.</summary>
    public void Show(ClusterView cluster) => Show((screen, height) => ClusterScreen.Draw(cluster, screen, height));

    /// <summary>The same for any picture, which gets the screen and its number of lines.</summary>
    public void Show(Func<Screen, int, ImmutableArray<string>> draw)
    {
        (int width, int height) = _shell.Size();
        Screen screen = width > 0 ? _shell.Screen with { Width = width } : _shell.Screen;
        ImmutableArray<string> lines = draw(screen, height > 0 ? height : Limits.Lines);
        string picture = string.Join("\r\n", lines.Select(line => line + RestOfLine));
        if (!picture.Equals(_shown, StringComparison.Ordinal))
        {
            _shown = picture;
            Write(Home + picture + RestOfScreen);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Write(End);

    private void Write(string text)
    {
        _shell.Out.Write(text);
        _shell.Out.Flush();
    }
}
