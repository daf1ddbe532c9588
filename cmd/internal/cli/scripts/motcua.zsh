#compdef motcua
# Completion of motcua for zsh. The program itself says what may follow.
_motcua() {
  local -a typed lines found
  local line
  typed=("${(@Q)words[2,CURRENT-1]}")
  if [[ $PREFIX == --*=* ]]; then
    typed+=("${PREFIX%%=*}")
    compset -P 1 '*='
  fi
  lines=("${(@f)$("${(Q)words[1]}" __complete "${typed[@]}" "$PREFIX" 2>/dev/null)}")
  case $lines[1] in
    files) _files ;;
    folders) _files -/ ;;
    *)
      for line in "${(@)lines[2,-1]}"; do found+=("${line/$'\t'/:}"); done
      _describe motcua found
      ;;
  esac
}
if [[ $funcstack[1] == _motcua ]]; then _motcua "$@"; else compdef _motcua motcua; fi
