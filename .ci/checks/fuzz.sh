# The task `fuzz` of `.ci/long`, which sets `seconds` and `outcome`.

# fuzz_target TARGET: until it has had its CPU time, or crashes.
fuzz_target() {
  local target=$1 length=${seconds:-600} begun used=0 log=".build/fuzz/$1.log"
  measure_cpu
  begun=$cpu
  while [ "$used" -lt "$length" ]; do
    echo "fuzz: $target for $((length - used)) s"
    if ! .build/fuzz/release/NocturneFuzz "$target" ".build/fuzz/corpus/$target" -max_total_time="$((length - used))" \
      -max_len=8192 -timeout=10 -rss_limit_mb=2048 -print_final_stats=1 \
      -artifact_prefix=".build/fuzz/crashes/$target-" >"$log" 2>&1; then
      tail -30 "$log" >&2
      printf '%s: CRASH after %s CPU s, see .build/fuzz/crashes; ' "$target" "$used" >>"$outcome"
      return 1
    fi
    inputs=$((${inputs:-0} + $(sed -n 's/^stat::number_of_executed_units: *//p' "$log")))
    measure_cpu
    used=$((cpu - begun))
  done
  printf '%s: %s inputs in %s CPU s, no crash; ' "$target" "$inputs" "$used" >>"$outcome"
}

# seed_corpus TARGET: adds the initial inputs to the corpus.
seed_corpus() {
  local corpus=".build/fuzz/corpus/$1"
  case $1 in
    scenario) cp scenarios/*/*.yaml "$corpus/" ;;
    # The first byte of a formula chooses the dialect: the second one, Spot's.
    formula) awk -F, -v corpus="$corpus" 'NR > 1 { file = corpus "/" $1; printf "\001%s", $3 >file; close(file) }' Tests/Fixtures/Vectors/ltl-formulas.csv ;;
    # Each declaration by itself, with the definitions before it.
    properties) awk -v corpus="$corpus" 'BEGIN { RS = "" } /^define/ { known = known $0 "\n\n" }
      { file = corpus "/" NR; printf "%s%s\n", known, $0 >file; close(file) }' Sources/Systems/NocturneLedger/Properties/NocturneLedger.properties ;;
    wire)
      printf '%s\n' '{"nocturne":1,"name":"fuzz","messages":["A"],"timers":["t"],"stores":["s"],"facts":[{"name":"f","fields":["x"],"lifetime":"revocable"}],"parameters":[{"name":"p","type":"integer","default":1}],"clients":{"model":"kv"}}' \
        '"do":[["send",[0,1],"A",{"k":[1,"sig:00"]},1,2],["timer","t",5,1],["cancel","t"],["write","s",1],["work",3]],"state":1}' \
        '"do":[["forge","A",2]]}' '"choose":2}' '"do":[["fact","f",1],["retract","f",1],["truncate","s",0],["reply",2,1,null]]}' \
        '"panic":{"text":"E: x","type":"E","frames":[["f","+1"]]}}' '"operation":1}' '"state":[],"result":0}' >"$corpus/example"
      ;;
    tla) cp Tests/Fixtures/SpecSeeds/* "$corpus/" ;;
    history)
      printf '{:process 0, :type :%s, :f :cas, :value [1 [nil "a"]]}\n' invoke ok >"$corpus/example"
      printf '#op{:index %s :time #inst "10:00" :process 0 :type :%s :f :write :value [:k #{1.5e3M 2N \\u0061 #_a {b ()}}]}\n' 0 invoke 1 fail >"$corpus/values"
      printf '{"time":%s,"process":0,"type":"%s","f":"get","key":"k","value":{"a":[true,null]}}\n' 0.5 invoke 1 ok >"$corpus/json"
      printf 'INFO [2020-01-01 10:00:00,000] jepsen.%s\n' 'core {:a' 'util - :nemesis :info :start nil' 'util 0 :invoke :write 1' \
        'util 0 :info :write :timed-out why' 'print 1 :invoke :read nil' 'print 1 :ok :read 2' >"$corpus/log"
      ;;
  esac
}

fuzz() {
  local target crashes=0 inputs
  export NOCTURNE_FUZZ=1 SWIFT_BACKTRACE=enable=no
  swift_build -c release --scratch-path .build/fuzz --product NocturneFuzz
  for target in $(.build/fuzz/release/NocturneFuzz --list); do
    mkdir -p ".build/fuzz/corpus/$target" .build/fuzz/crashes
    seed_corpus "$target"
    inputs=0
    fuzz_target "$target" || crashes=1
  done
  return $crashes
}
