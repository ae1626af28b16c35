# aof.sh SERVER...: runs the server, and keeps a full disk from damaging its append-only files.
# After a short write the server truncates the file, and later writes on at the old offset. That leaves a run of zero bytes between
# two commands, which stops the next start. No command is lost.
trap 'exit 143' TERM

# remove_hole FILE: fails if the first damage is no such run, or there is none.
remove_hole() {
  valid=$(@{program}-check-aof "$1" 2>/dev/null | sed -n 's/.*ok_up_to=\([0-9]*\),.*diff=[1-9].*/\1/p')
  [ -n "$valid" ] || return
  zeros=$(($({ tail -c +$((valid + 1)) "$1" && echo; } 2>/dev/null | tr -c '\000' '\n' 2>/dev/null | head -n 1 | wc -c) - 1))
  [ "$zeros" -gt 0 ] || return
  rest=$((valid + zeros + 1))
  case $(tail -c +$rest "$1" 2>/dev/null | head -c 1) in '*' | '#' | '') ;; *) return 1 ;; esac
  echo "removing $zeros zero bytes that a full disk has left in $1"
  until { head -c "$valid" "$1" && tail -c +$rest "$1"; } >/data/repaired.aof && sync /data/repaired.aof; do
    rm -f /data/repaired.aof
    sleep 5
  done
  mv /data/repaired.aof "$1"
}

here() { timeout 2 @{program}-cli@{tls} "$@" 2>/dev/null | tr -d '\r'; }

# A rewrite without room for all data would fill the disk again.
has_room() {
  used=$(here info memory | sed -n 's/^used_memory://p')
  free=$(df -Pk /data | sed -n '2s/.* \([0-9][0-9]*\)  *[0-9]*%.*/\1/p')
  [ "${free:-0}" -gt $((${used:-0} / 1024)) ]
}

# Starting the CLI costs more CPU than this. A quota may not show here, so every twelfth round asks anyway.
is_worth_asking() {
  round=$((${round:-0} + 1))
  $damaged || [ $((round % 12)) = 0 ] || ! [ "$(stat -fc %a /data)" -gt 16384 ]
}

# Backups and older manifests read the files too, so a running server rewrites them once it can write again.
rewrite_after_errors() {
  damaged=false
  while sleep 5 && kill -0 $$ 2>/dev/null; do
    is_worth_asking || continue
    case $(here info persistence) in
      *aof_last_write_status:err*) damaged=true ;;
      *aof_last_write_status:ok*)
        if $damaged && has_room && here bgrewriteaof | grep -q '^Background append only file rewriting'; then
          echo "rewriting the append-only files after a write error"
          damaged=false
        fi
        ;;
    esac
  done
}

for file in /data/*/*.incr.aof; do
  while remove_hole "$file" </dev/null; do :; done
done
rewrite_after_errors &
exec "$@"
