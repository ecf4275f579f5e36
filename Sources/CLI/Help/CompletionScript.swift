import ArgumentParser

/// A shell's completion script, which asks skep for the candidates (``ShellCompletion``).
enum CompletionScript: String, CaseIterable, ExpressibleByArgument {
    case bash, zsh, fish

    var text: String {
        switch self {
        case .bash:
            #"""
            _skep() {
                local line=${COMP_LINE:0:COMP_POINT} words candidate
                read -ra words <<<"$line"
                [[ $line == *[[:space:]] ]] && words+=("")
                # bash replaces only the text after the last = or :.
                local word=${words[${#words[@]} - 1]}
                local kept=${word%"${word##*[=:]}"}
                COMPREPLY=()
                while IFS=$'\t' read -r candidate _; do
                    case $candidate in
                        :file) compopt -o default ;;
                        :directory) compopt -o dirnames ;;
                        *) COMPREPLY+=("${candidate#"$kept"}") ;;
                    esac
                done < <("${words[0]/#\~/$HOME}" __complete "${words[@]:1}" 2>/dev/null </dev/null)
            }
            complete -F _skep skep
            """#
        case .zsh:
            #"""
            #compdef skep
            _skep() {
                local -a lines
                lines=(${(f)"$(${~words[1]} __complete "${(@Q)words[2,CURRENT]}" 2>/dev/null </dev/null)"})
                case $lines[1] in
                    :file) compset -P '-*='; _files ;;
                    :directory) compset -P '-*='; _files -/ ;;
                    *)
                        lines=(${${lines//:/\\:}/$'\t'/:})
                        _describe skep lines ;;
                esac
            }
            if [[ $funcstack[1] == _skep ]]; then _skep "$@"; else compdef _skep skep; fi
            """#
        case .fish:
            #"""
            function __skep_complete
                set -l words (commandline -opc)
                set -l word (commandline -ct)
                set -l lines ($words[1] __complete $words[2..] "$word" 2>/dev/null </dev/null)
                switch "$lines[1]"
                    case :file
                        __fish_complete_path "$word"
                    case :directory
                        __fish_complete_directories "$word"
                    case '*'
                        string join \n -- $lines
                end
            end
            complete -c skep -f -a '(__skep_complete)'
            """#
        }
    }
}
