# Exits with 0 if the open port answers and the closed one does not. A network plugin may need some seconds to enforce a new policy.
# Only an answer counts, because the proxy of a service mesh accepts every connection.
answers() { [ "$(timeout 3 nc "$ADDRESS" "$1" </dev/null 2>/dev/null)" = ok ]; }

verdict='the probe pods cannot reach each other'
end=$(($(date +%s) + 45))
while [ "$(date +%s)" -lt "$end" ]; do
  if answers '@{open}'; then
    if answers '@{closed}'; then
      verdict='@{not-enforced}'
    elif ! answers '@{closed}' && answers '@{open}'; then
      exit 0
    fi
  fi
  sleep 1
done
echo "$verdict"
exit 1
