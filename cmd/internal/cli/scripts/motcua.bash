# Completion of motcua for bash. The program itself says what may follow.
_motcua() {
  local line=${COMP_LINE:0:COMP_POINT} words mode word
  read -ra words <<<"$line" # COMP_WORDS is also split at = and :
  [[ $line == *[[:space:]] ]] && words+=("")
  [[ ${words[-1]} == --*=* ]] && words=("${words[@]:0:${#words[@]}-1}" "${words[-1]%%=*}" "${words[-1]#*=}")
  COMPREPLY=()
  {
    read -r mode
    while IFS=$'\t' read -r word _; do COMPREPLY+=("$word"); done
  } < <("$1" __complete "${words[@]:1}" 2>/dev/null)
  case $mode in
    files) compopt -o default ;;
    folders) compopt -o dirnames ;;
  esac
}
complete -F _motcua motcua
