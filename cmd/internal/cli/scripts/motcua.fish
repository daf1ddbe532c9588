# Completion of motcua for fish. The program itself says what may follow.
function __motcua_complete
    set -l words (commandline -opc)
    set -l last (commandline -ct)
    set -l flag ''
    if string match -qr -- '^--[^=]+=' "$last"
        set -l parts (string split -m1 = -- $last)
        set -a words $parts[1]
        set flag $parts[1]=
        set last $parts[2]
    end
    set -l lines ($words[1] __complete $words[2..] "$last" 2>/dev/null)
    switch "$lines[1]"
        case files
            set lines (__fish_complete_path "$last")
        case folders
            set lines (__fish_complete_directories "$last")
        case '*'
            set -e lines[1]
    end
    string join \n -- "$flag"$lines
end
complete -c motcua -f -a '(__motcua_complete)'
