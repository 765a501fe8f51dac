#!/bin/sh
# Writes a number through each server in turn, and tries again until it reads that number back.
number=0
for host in "$@"; do
  number=$((number + 1))
  echo "writes $number"
  url=http://$host:8001/key
  until [ "$(curl -sm 2 -X PUT -d "$number" "$url" --next -sm 2 "$url" | tail -1)" = "$number" ]; do sleep 0.5; done
  echo "has read $number"
done
