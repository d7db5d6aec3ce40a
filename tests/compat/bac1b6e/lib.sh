# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - what the writer and the readers of the fixture of bac1b6e share;
# sourced after ../lib.sh.
here=$compat/bac1b6e
languages='c rust go java csharp javascript typescript python'
wallet_host=127.0.0.1
export PYTHONDONTWRITEBYTECODE=1

# Questions about the chain main that any node answers alike. The blocks give
# the roots, and the transactions give their receipts, events and gas.
history='"(block|tx)\.get".*"main"'
some_history='("height": [0-9]*5,|"tx\.get", ."id": "[01]).*"main"'
state='"((account|balance|stake|contract)\.get|contract\.storage)".*"main"|types=timer'

# has_fixture_blocks N: ends the test unless node N executes the last block.
has_fixture_blocks()
{
    eventually 300 answer_is "$1" ".executed_height >= $(cat height)" \
        chain status main || finish
}

# answers_as_recorded N PATTERN
answers_as_recorded()
{
    has_fixture_blocks "$1"
    expect 0 python3 "$compat/answers.py" compare "$(api_of "$1")" answers.jsonl "$2"
    echo "node$1: $(tail -n 1 out.txt)"
}

# outcomes_agree SOURCE KIND...: each outcome fits the journal, and these kinds have one.
outcomes_agree()
{
    expect 0 python3 "$compat/outcomes.py" "$1"
    shift
    echo "${out%%:*}"
    for kind; do
        has "$out " " $kind "
    done
}

# The file kinds lists those of the release's schemas. Two are in no block,
# because only the ledger's timers send them, so their effects stand for them.
has_every_kind()
{
    # shellcheck disable=SC2046 # Each kind is a word.
    has_kinds main $(grep -vx -e wake -e period_end kinds)
    expect 0 jq -es 'map(.[1] | objects)
        | (map(.last_timer.outcome | numbers) | unique == [0, 1])
        and any(.period.number? > 1)' answers.jsonl
}

# resume_voting N...: validators pause when they find their folder copied.
resume_voting()
{
    for voter; do
        eventually 120 on_node "$voter" chain status main || finish
        run on_node "$voter" chain resume-voting main
    done
    for voter; do
        eventually 120 answer_is "$voter" '.voting_paused == null and (.syncing | not)' \
            chain status main || finish
    done
}

# A chain takes new rules once all its validators run. Node 2 starts empty, so
# that no PostgreSQL server is needed.
upgrade_with_empty_node2()
{
    rm -r "$net/node2/data"
    sed -i '/^index = /d; /^\[service.index\]/,+1d' "$net/node2/node.ini"
    set_option "$net/node2/node.ini" chains main ../main.ini
    start_from "$current" 2
    has_newest_rules 1 main
}

tables='blocks transactions events history'

# save_index CLIENT...: notes the release's rows. The client takes one query.
save_index()
{
    for table in $tables; do
        "$@" "SELECT * FROM $table" | LC_ALL=C sort >"$table.rows"
        expect 0 test -s "$table.rows"
    done
}

# shellcheck disable=SC2317 # It is called through eventually.
is_indexed()
{
    [ "$("$@" "SELECT count(*) FROM transactions WHERE id = '$indexed'")" = 1 ]
}

# index_goes_on ID CLIENT...: the index takes this transaction, and still has
# the saved rows. They may have gained columns.
index_goes_on()
{
    indexed=$1
    shift
    eventually 120 is_indexed "$@"
    for table in $tables; do
        columns=$(awk -F '|' '{ print NF; exit }' "$table.rows")
        same "$("$@" "SELECT * FROM $table" | cut -d '|' -f "-$columns" | LC_ALL=C sort |
            LC_ALL=C comm -13 - "$table.rows" | head -n 3)" '' "lost rows of $table"
    done
}

# index_adds_up N DATABASE: it has gained the postings of the release's blocks,
# which add up to its balances.
index_adds_up()
{
    eventually 60 python3 "$VT_TEST_SRC_DIR/plugins/service/sql/tests/compare.py" \
        "$(api_of "$1")" "$2" entries
}

# with_real_clock COMMAND...: compilers and browsers do not run under faketime.
with_real_clock()
{
    env -u LD_PRELOAD "$@"
}

# Node 2 keeps its state, its log and an SQL index in the test's server.
use_postgresql()
{
    start_postgresql -c fsync=off
    set_option "$net/node2/main.ini" storage.postgres url "$pg_url"
    set_option "$net/node2/node.ini" service.index url "$pg_url"
}

# serve_pages BUILD: node 1 serves this build's pages from its next start on.
serve_pages()
{
    set_option "$net/node1/node.ini" services web web
    printf '%s\n' '[service.web]' "listen = 127.0.0.1:$((first_port + 90))" \
        "wallet_listen = 127.0.0.1:$((first_port + 91))" 'events = halted' \
        "wallet_origin = http://$wallet_host:$((first_port + 91))" \
        "nodes = http://$(api_of 1)" "pages = $1/web-built/pages" \
        >>"$net/node1/node.ini"
}

# in_wallet COMMAND: runs wallet.mjs on those pages.
in_wallet()
{
    ln -sfn "$current/web-built/node_modules" node_modules
    cp -f "$here/wallet.mjs" .
    require with_real_clock node wallet.mjs "$1" "$(command -v chromium)" \
        "http://$wallet_host:$((first_port + 91))/wallet/" "$(vtchain key address bob)"
}

needs_browser()
{
    needs node chromium
    if [ ! -d "$current/web-built/node_modules/playwright-core" ]; then
        echo "the npm tools of the web pages are missing: skipped"
        exit 77
    fi
}

# wallet_pays_bob AMOUNT: the stored wallet opens and pays that much in all.
wallet_pays_bob()
{
    bob=$(vtchain key address bob)
    require on_node 1 account show "$bob" --json
    before=$(json '.balances[0].amount')
    in_wallet open
    eventually 120 answer_is 1 ".balances[0].amount | tonumber - $before | round == $1" \
        account show "$bob"
}
