# Completion of motcua for bash. The program itself says what may follow.
_motcua() {
  local line=${COMP_LINE:0:COMP_POINT} words last mode word
  read -ra words <<<"$line" # COMP_WORDS is also split at = and :
  [[ $line == *[[:space:]] ]] && words+=("")
  last=${words[${#words[@]}-1]}
  [[ $last == --*=* ]] && words=("${words[@]:0:${#words[@]}-1}" "${last%%=*}" "${last#*=}")
  COMPREPLY=()
  {
    read -r mode
    while IFS=$'\t' read -r word _; do COMPREPLY+=("$word"); done
  } < <("$1" __complete "${words[@]:1}" 2>/dev/null)
  type compopt &>/dev/null || return 0
  case $mode in
    files) compopt -o default ;;
    folders) compopt -o dirnames ;;
  esac
}
if type compopt &>/dev/null; then
  complete -F _motcua motcua
else # bash 3.2, as on macOS, offers files wherever the program offers nothing
  complete -o default -F _motcua motcua
fi
