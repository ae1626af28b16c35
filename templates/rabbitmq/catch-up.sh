# Succeeds if this node's replicas have caught up. The last line of the answer is the verdict.
answer=$(timeout 55 rabbitmqctl eval "$(cat @{script})" 2>&1)
case $(tail -n 1 <<<"$answer") in
  current) exit 0 ;;
  alone) exit @{alone} ;;
  behind) grep -m 1 '^[0-9]* entries' <<<"$answer" ;;
  *) echo "rabbitmqctl cannot list the replicas: $(grep -m 2 . <<<"$answer" | tr '\n' ' ' | cut -c -200)" ;;
esac
exit 1
