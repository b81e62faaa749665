namespace ActorOrchestrator.Cli.Grammar;

/// <summary>How each shell asks <see cref="Completions"/>. Files are offered where ao knows nothing.</summary>
internal static class CompletionScripts
{
    // The program is asked that was typed, such as .ao/ao.
    private const string Bash = """
        # Put into ~/.bashrc:  source <(ao completion bash)
        _ao() {
            local IFS=$'\n'
            COMPREPLY=($("${COMP_WORDS[0]}" '[suggest]' "${COMP_LINE:0:COMP_POINT}" 2>/dev/null))
        }
        complete -o default -F _ao ao

        """;

    private const string Zsh = """
        # Put into ~/.zshrc, after compinit:  source <(ao completion zsh)
        _ao() {
            local -a found
            found=(${(f)"$("${words[1]}" '[suggest]' "${(j: :)words[1,CURRENT]}" 2>/dev/null)"})
            if (( $#found )); then compadd -a found; else _files; fi
        }
        compdef _ao ao

        """;

    private const string Fish = """
        # Put into ~/.config/fish/config.fish:  ao completion fish | source
        function __ao_complete
            set -l found (ao '[suggest]' (commandline -cp | string collect) 2>/dev/null)
            if test (count $found) -gt 0
                printf '%s\n' $found
            else
                __fish_complete_path (commandline -ct)
            end
        end
        complete -c ao -f -a '(__ao_complete)'

        """;

    private const string PowerShell = """
        # Put into $PROFILE:  ao completion pwsh | Out-String | Invoke-Expression
        Register-ArgumentCompleter -Native -CommandName ao -ScriptBlock {
            param($word, $line, $at)
            ao '[suggest]' "$line".PadRight($at).Substring(0, $at) 2>$null |
                ForEach-Object { [System.Management.Automation.CompletionResult]::new($_) }
        }

        """;

    /// <summary>The shells that there is a script for.</summary>
    public static ImmutableArray<string> Shells { get; } = ["bash", "zsh", "fish", "pwsh"];

    /// <summary>The script; null for another shell.</summary>
    public static string? Of(string shell) => shell switch
    {
        "bash" => Bash,
        "zsh" => Zsh,
        "fish" => Fish,
        "pwsh" or "powershell" => PowerShell,
        _ => null,
    };
}
