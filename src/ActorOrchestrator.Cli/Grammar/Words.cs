using System.CommandLine;

namespace ActorOrchestrator.Cli.Grammar;

/// <summary>Reads what was typed before it is parsed: short names become whole, wrong ones are explained.</summary>
/// <remarks>The parser would take an unknown option for a value; <c>get /a --prefx</c> must not read another range of
/// keys.</remarks>
internal static class Words
{
    private const string NoMoreOptions = "--";
    private const string Migration = "dm";

    /// <summary>The words with whole names.</summary>
    /// <exception cref="CliException">A name or an option is unknown, or the beginning of several.</exception>
    public static string[] Complete(Command root, IReadOnlyList<string> typed)
    {
        string[] words = [.. typed];
        List<Option> options = [.. root.Options];
        Command command = root;
        for (int i = 0; i < words.Length && words[i] is not NoMoreOptions; i++)
        {
            if (words[i].Length > 1 && words[i][0] is '-')
            {
                Option option = FindOption(options, words[i], command);
                i += TakesNextWord(option, words[i]) ? 1 : 0;
            }
            else if (command.Subcommands.Count > 0)
            {
                words = WithNoun(command, words, i);
                command = FindCommand(command, words[i]);
                words[i] = command.Name;
                if (!command.TreatUnmatchedTokensAsErrors)
                {
                    return words; // It reads the rest by itself.
                }

                options.AddRange(command.Options);
            }
        }

        return words;
    }

    /// <summary>What can be typed behind a command.</summary>
    public static IEnumerable<string> Verbs(Command command) => command.Subcommands
        .Concat(command is RootCommand ? command.Subcommands.Where(IsMigration).SelectMany(dm => dm.Subcommands) : [])
        .Where(verb => !verb.Hidden).Select(verb => verb.Name);

    /// <summary>Whether the next word is the value of an option.</summary>
    /// <param name="option">The option.</param>
    /// <param name="word">What was typed; it may be something else.</param>
    public static bool Waits(Option option, string word) =>
        (option.Name.Equals(word, StringComparison.Ordinal) || option.Aliases.Contains(word))
        && TakesNextWord(option, word);

    /// <summary>Splits a line as a shell does: blanks part words, quotation marks keep them together.</summary>
    /// <remarks>Between double ones escapes are read, between single ones nothing is.</remarks>
    /// <exception cref="FormatException">A quotation mark is not closed, or an escape is none.</exception>
    public static ImmutableArray<string> Split(string line)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        for (int at = 0; at < line.Length;)
        {
            if (char.IsWhiteSpace(line[at]))
            {
                at++;
                continue;
            }

            char quote = line[at] is '"' or '\'' ? line[at] : '\0';
            int end = quote is '\0' ? EndOfWord(line, at) : EndOfQuote(line, at + 1, quote);
            words.Add(quote switch
            {
                '\0' => line[at..end],
                '"' => Output.Escapes.Parse(line[(at + 1)..end]).ToStringUtf8(),
                _ => line[(at + 1)..end],
            });
            at = quote is '\0' ? end : end + 1;
        }

        return words.ToImmutable();
    }

    private static int EndOfWord(string line, int at)
    {
        while (at < line.Length && !char.IsWhiteSpace(line[at]))
        {
            at++;
        }

        return at;
    }

    private static int EndOfQuote(string line, int at, char quote)
    {
        while (at < line.Length && line[at] != quote)
        {
            at += line[at] is '\\' && quote is '"' ? 2 : 1;
        }

        return at < line.Length ? at : throw new FormatException($"A quotation mark ({quote}) is not closed.");
    }

    /// <summary>Migration is what most people are here for: its nouns need no <c>dm</c> before them.</summary>
    private static string[] WithNoun(Command command, string[] words, int at)
    {
        bool Has(Command parent) =>
            parent.Subcommands.Any(one => one.Name.Equals(words[at], StringComparison.Ordinal));
        bool isShort = command is RootCommand && !Has(command)
            && command.Subcommands.Any(one => IsMigration(one) && Has(one));
        return isShort ? [.. words[..at], Migration, .. words[at..]] : words;
    }

    private static bool IsMigration(Command noun) => noun.Name is Migration;

    private static bool TakesNextWord(Option option, string word) =>
        option.Arity.MaximumNumberOfValues > 0 && option.ValueType != typeof(bool) && word.IndexOfAny(['=', ':']) < 0;

    private static Option FindOption(List<Option> options, string word, Command command)
    {
        string name = word.Split('=', ':')[0];
        if (options.Find(option => option.Name.Equals(name, StringComparison.Ordinal) || option.Aliases.Contains(name))
            is { } found)
        {
            return found;
        }

        string question = Suggestions.Question(name, options.Where(o => !o.Hidden).Select(option => option.Name));
        throw CliException.Usage("AO-CLI-9002", $"{Path(command)} has no option {name}.{question}");
    }

    private static Command FindCommand(Command parent, string word)
    {
        Command[] visible = [.. parent.Subcommands.Where(command => !command.Hidden)];
        Command[] matches =
        [
            .. parent.Subcommands.Where(command =>
                command.Name.Equals(word, StringComparison.Ordinal) || command.Aliases.Contains(word)),
        ];
        matches = matches is []
            ? [.. visible.Where(command => word.Length > 0 && command.Name.StartsWith(word, StringComparison.Ordinal))]
            : matches;
        return matches switch
        {
            [var only] => only,
            [] => throw Unknown(parent, word, visible),
            _ => throw CliException.Usage(
                "AO-CLI-9001",
                $"'{word}' could mean {Suggestions.Or([.. matches.Select(match => match.Name)])}.",
                "Use the full command name."),
        };
    }

    private static CliException Unknown(Command parent, string word, Command[] visible)
    {
        string question = Suggestions.Question(word, visible.Select(command => command.Name));
        string others = $"Use one of {string.Join(", ", visible.Select(command => command.Name))}.";
        return CliException.Usage("AO-CLI-9001", $"{Path(parent)} has no command '{word}'.{question}", others);
    }

    /// <summary>As it is typed: <c>ao kv get</c>.</summary>
    public static string Path(Symbol command) =>
        command.Parents.FirstOrDefault() is { } parent ? $"{Path(parent)} {command.Name}" : "ao";
}
