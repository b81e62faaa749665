using System.Collections.Concurrent;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>The tokens that this member knows (A5). All members learn of a token by the log; each ends it by itself
/// when nobody has used it there for a while.</summary>
/// <remarks><para>Thread-safe. There are no more than passwords can be checked in twice the time to live.</para>
/// </remarks>
internal sealed class SimpleTokens(TimeSpan timeToLive, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, Token> _tokens = new(StringComparer.Ordinal);
    private long _swept = time.GetTimestamp();

    /// <summary>Makes a token known. One thread at a time.</summary>
    public void Add(string token, string user)
    {
        if (time.GetElapsedTime(_swept) > timeToLive)
        {
            _swept = time.GetTimestamp();
            EndAll(IsOver);
        }

        _tokens[token] = new Token(user) { Used = time.GetTimestamp() };
    }

    /// <summary>Whose token it is; null if it is unknown or over. It lives on from now.</summary>
    public string? UserOf(string token)
    {
        if (!_tokens.TryGetValue(token, out Token? found) || IsOver(found))
        {
            return null;
        }

        found.Used = time.GetTimestamp();
        return found.User;
    }

    /// <summary>Ends the tokens of a user.</summary>
    public void EndAllOf(string user) => EndAll(token => token.User.Equals(user, StringComparison.Ordinal));

    /// <summary>Ends all.</summary>
    public void Clear() => _tokens.Clear();

    private bool IsOver(Token token) => time.GetElapsedTime(token.Used) > timeToLive;

    private void EndAll(Func<Token, bool> isMeant)
    {
        foreach ((string text, Token token) in _tokens)
        {
            if (isMeant(token))
            {
                _tokens.TryRemove(text, out _);
            }
        }
    }

    private sealed class Token(string user)
    {
        private long _used;

        public string User => user;

        public long Used
        {
            get => Volatile.Read(ref _used);
            set => Volatile.Write(ref _used, value);
        }
    }
}
