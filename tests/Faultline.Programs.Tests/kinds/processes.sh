# Three processes that sleep for up to an hour.
for _ in 1 2 3; do
    (sleep $((SRANDOM % 3600)); echo "hello $(date) $BASHPID $RANDOM" | cat) &
done
wait
