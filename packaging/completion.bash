# Bash completion. The candidates are read from the program's help.
_ssbroute() {
    local word=${COMP_WORDS[COMP_CWORD]} command='' candidates
    [ "$COMP_CWORD" -gt 1 ] && command=${COMP_WORDS[1]}
    if [[ $word == -* ]]; then
        # shellcheck disable=SC2086  # an empty command must expand to no argument
        candidates=$("${COMP_WORDS[0]}" $command --help 2>/dev/null | sed -nE 's/^  (-[^ ,]*,)?(--[a-z-]+).*/\2/p')
    elif [ -z "$command" ] || [ "$command" = help ]; then
        candidates=$("${COMP_WORDS[0]}" --help 2>/dev/null | sed -nE '/^Subcommands:/,/^$/ s/^  ([a-z-]+) .*/\1/p')
    else
        candidates=''
    fi
    mapfile -t COMPREPLY < <(compgen -W "$candidates" -- "$word")
}
# Fall back to file names if there is no candidate.
complete -o default -F _ssbroute ssbroute
