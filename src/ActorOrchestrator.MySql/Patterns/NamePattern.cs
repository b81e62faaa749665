using System.IO.Enumeration;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.MySql.Patterns;

/// <summary>A pattern of schemas or tables: wildcards as in <see cref="NameGlob"/>, or what begins with <c>~</c>, a
/// regular expression that matches anywhere in the name.</summary>
internal sealed class NamePattern
{
    /// <summary>The limit of one match of a regular expression: some never end with an unlucky name.</summary>
    public static readonly TimeSpan MatchTime = TimeSpan.FromMilliseconds(100);

    private readonly string _text;
    private readonly Regex? _expression;
    private readonly NameGlob? _glob;

    /// <param name="text">The pattern.</param>
    /// <param name="matching">By which rules.</param>
    /// <exception cref="ArgumentException">It is a regular expression that cannot be read.</exception>
    /// <exception cref="FormatException">It has a bracket that cannot be read.</exception>
    public NamePattern(string text, Matching matching = Matching.AnyCase)
    {
        _text = text;
        bool hasAnyCase = matching is Matching.AnyCase;
        if (text.StartsWith('~'))
        {
            _expression = new Regex(
                text[1..], RegexOptions.CultureInvariant | (hasAnyCase ? RegexOptions.IgnoreCase : RegexOptions.None),
                MatchTime);
        }
        else if (matching is not Matching.First)
        {
            _glob = new NameGlob(text, hasAnyCase);
        }
    }

    /// <summary>Whether it is a regular expression.</summary>
    public bool IsExpression => _expression is not null;

    /// <summary>Whether it is one name, without wildcards.</summary>
    public bool IsName => !IsExpression && _text.AsSpan().IndexOfAny("*?[") < 0;

    /// <exception cref="RegexMatchTimeoutException">The expression takes too long.</exception>
    public bool Matches(string name) => _expression?.IsMatch(name)
        ?? _glob?.Matches(name)
        ?? FileSystemName.MatchesSimpleExpression(_text, name, ignoreCase: false);

    /// <summary>A name that matches this pattern and another one.</summary>
    /// <returns>Null if there is none, or if none was found: regular expressions are only tried.</returns>
    public string? CommonWith(NamePattern other)
    {
        string? name = (_glob ?? other._glob) is { } glob
            ? PatternOverlap.Find(glob, other._glob ?? glob)
            : null;
        try
        {
            return name is not null && Matches(name) && other.Matches(name) ? name : null;
        }
        catch (RegexMatchTimeoutException)
        {
            return null;
        }
    }

    public override string ToString() => _text;
}
