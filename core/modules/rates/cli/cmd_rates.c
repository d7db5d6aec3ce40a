/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_rates.c - names the feeders, shows the rates, and reports prices.
 */
#include "base/bytes.h"
#include "cli/common.h"
#include "cli/send.h"
#include "cli/service.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/rates/cli/headers.h"
#include "modules/rates/cli/prices.h"
#include "net/loop.h"
#include "plugin/host.h"

#include <string.h>
#include <strings.h>

/* An unset variable in a script must not empty the list. */
static int read_feeders(struct vt_cli *cli, struct vt_address *feeders,
                        uint32_t *count)
{
    const char *text = vt_cli_arg(cli, 0);

    if (strcasecmp(text, "nobody") == 0) {
        return 0;
    }
    if (vt_cli_addresses(cli, text, "feeders", VT_FEEDERS_MAX, feeders,
                         count) != 0) {
        return cli->exit_code;
    }
    return *count > 0 ? 0
                      : vt_cli_bad_input(cli, "ADDRESSES is empty; to remove "
                                              "all feeders, say nobody");
}

static int cmd_feeders(struct vt_cli *cli)
{
    struct vt_address feeders[VT_FEEDERS_MAX];
    struct vt_tx_feeders p = {.age_max_ms =
                                  vt_cli_u64(cli, "max_age") / 1000000,
                              .pause_ms = vt_cli_u64(cli, "pause") / 1000000};

    if (read_feeders(cli, feeders, &p.count) != 0 ||
        vt_cli_percent(cli, "max_jump", 1000000, &p.jump_max) != 0) {
        return cli->exit_code;
    }
    if (p.jump_max == 0) {
        return vt_cli_bad_input(cli, "--max-jump must be above zero");
    }
    p.list = vt_view_of(feeders, p.count * sizeof *feeders);
    return vt_cli_send(cli, VT_TX_FEEDERS, &p);
}

static const char *state_of(const struct vt_json *rate)
{
    const uint64_t now_ms = (uint64_t)vt_clock_wall_ms();

    return now_ms >= vt_json_u64_or(rate, "until_ms", 0) ? "stale"
           : now_ms < vt_json_u64_or(rate, "from_ms", 0) ? "paused"
                                                         : "live";
}

static void print_rates(const struct vt_json *answer)
{
    static const struct vt_column columns[] = {{"ASSET", "symbol", 0},
                                               {"PRICE", "price", 1},
                                               {"STATE", "state", 0},
                                               {"ID", "asset", 0}};
    const struct vt_json *feeders = vt_json_at(answer, "settings.feeders");

    (void)vt_table_array(vt_json_at(answer, "rates"), VT_COLUMNS(columns),
                         "no rates", stdout);
    if (vt_json_count(feeders) == 0) {
        (void)puts("no feeders; the governors can run `vtchain rates feeders`");
    }
    VT_JSON_FOR (feeder, feeders) {
        vt_json_show(feeder, "feeder {}\n");
    }
}

static int cmd_list(struct vt_cli *cli)
{
    SCOPED_JSON settings = vt_cli_ask_chain(cli, "rates.feeders");
    SCOPED_JSON rates = NULL;
    struct vt_json_maker m;

    if (settings == NULL ||
        vt_cli_scan(cli, "rates.list", &rates, NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put(&m, "settings", vt_json_at(settings, "value"));
    vt_json_open_array(&m, "rates");
    VT_JSON_FOR (rate, rates) {
        vt_json_put_object(&m, NULL, MEMBERS_OF(rate),
                           AS_TEXT("state", state_of(rate)));
    }
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_rates);
}

/* ---- reporting ----------------------------------------------------------- */

struct source {
    struct vt_cli_asset asset;
    const char *url; /* NULL for a fixed price */
    struct vt_amount price;
    uint32_t last_price, errors; /* metrics */
};

struct feeder {
    struct vt_cli *cli;
    struct vt_cli_key key;
    struct vt_feed_headers headers;
    struct source sources[VT_REPORT_PRICES_MAX];
    struct vt_cli_service *service; /* NULL without --every */
    int keeps_going;                /* A failure is only logged. */
    uint32_t troubles;              /* of the current report */
};

static int read_priced(struct vt_cli *cli, const char *name,
                       struct vt_cli_asset *out)
{
    const size_t len = strlen(VT_CURRENCY_PREFIX);

    if (strncmp(name, VT_CURRENCY_PREFIX, len) != 0) {
        return vt_cli_asset_get(cli, name, out);
    }
    if (!vt_currency_id(name + len, &out->id)) {
        return vt_cli_bad_input(
            cli, "'%.60s': a currency has three capitals, such as USD", name);
    }
    (void)snprintf(out->symbol, sizeof out->symbol, "%.12s", name);
    (void)snprintf(out->label, sizeof out->label, "%.12s", name);
    return 0;
}

static int read_source(struct vt_cli *cli, const char *text, struct source *out)
{
    const char *equals = strchr(text, '=');
    char name[160];

    if (equals == NULL || !vt_trim_copy(text, equals, name, sizeof name)) {
        return vt_cli_usage(cli, "'%.60s': write ASSET=PRICE or ASSET=URL#PATH",
                            text);
    }
    out->url = strstr(equals, "://") == NULL ? NULL : equals + 1;
    return read_priced(cli, name, &out->asset) != 0 ||
                   (out->url == NULL &&
                    vt_cli_price(cli, name, equals + 1, &out->price) != 0)
               ? cli->exit_code
               : 0;
}

/* Returns the exit code, or 0 after logging the command's error. */
static int note_trouble(struct feeder *f)
{
    f->troubles++;
    if (f->keeps_going) {
        if (!vt_interrupted) {
            (void)fprintf(stderr, "vtchain: %s\n", f->cli->message);
        }
        vt_cli_forget_error(f->cli);
    }
    return f->cli->exit_code;
}

/* Returns 0 and sets the command's error if there is no price. */
static int fetch(struct feeder *f, struct source *s)
{
    struct vt_err err = VT_ERR_INIT;

    if (s->url != NULL &&
        vt_feed_fetch(s->url, f->headers.rows, f->headers.count, &s->price,
                      &err) != VT_OK) {
        vt_metric_add(s->errors, 1);
        (void)vt_cli_failed(f->cli, "%s: %s", s->asset.label, err.text);
        return 0;
    }
    vt_metric_set(s->last_price, vt_clock_wall_ms() / 1000);
    return 1;
}

/* A source that fails is left out, so that its rate goes stale while the others
 * stay live. */
static int report(struct feeder *f, struct vt_json_maker *m)
{
    struct vt_cli *cli = f->cli;
    struct vt_tx_report p = {.time_ms = (uint64_t)vt_clock_wall_ms()};
    SCOPED_BUF prices = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_report first = {.count = 0};
    int code = 0;

    if (vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_REPORT, &first)) {
        p.time_ms = first.time_ms;
    }
    for (struct source *s = f->sources; s < f->sources + cli->arg_count; s++) {
        struct vt_asset_price reported;

        if (vt_asset_price_take(&first.prices, &reported) && s->url != NULL) {
            s->price = reported.price;
        } else if (!fetch(f, s)) {
            code = note_trouble(f);
            continue;
        }
        (void)vt_asset_price_encode(
            &(struct vt_asset_price){s->asset.id, s->price}, &prices);
        vt_json_put_amount(m, s->asset.symbol, s->price, VT_PRICE_DECIMALS);
        p.count++;
    }
    p.prices = vt_buf_view(&prices);
    /* Under a request id, a partial report could never be completed. */
    if (p.count > 0 && !vt_interrupted &&
        (code == 0 || !vt_cli_has_request_id(cli))) {
        vt_cli_name_step(cli, VT_CLI_MAIN_STEP);
        if (vt_cli_send_step(cli, &f->key, VT_TX_REPORT, &p, 1) != 0) {
            code = note_trouble(f);
        }
    }
    return code;
}

static void print_report(const struct vt_json *prices)
{
    for (size_t i = 0; i < vt_json_count(prices); i++) {
        const char *symbol = "";
        const struct vt_json *price = vt_json_member(prices, i, &symbol);

        (void)printf("%s%s %s", i == 0 ? "reported " : ", ", symbol,
                     vt_json_text_or(price, "", ""));
    }
    (void)putchar('\n');
}

static int report_and_show(struct feeder *f)
{
    struct vt_json_maker m;
    int code;

    f->troubles = 0;
    vt_json_begin(&m);
    code = report(f, &m);
    if (f->troubles > 0 || vt_interrupted) {
        vt_json_free(vt_cli_made(f->cli, &m));
        return code;
    }
    return vt_cli_show(f->cli, vt_cli_made(f->cli, &m), print_report);
}

static void declare_metrics(const struct vt_cli *cli, struct source *s)
{
    char labels[VT_SERVICE_LABELS_SIZE];

    vt_cli_service_labels(cli, "asset", s->asset.label, labels);
    s->last_price =
        vt_metric_gauge("feeder_source_last_price_timestamp_seconds", labels,
                        "When the source last gave a price; 0 if it has not.");
    s->errors = vt_metric_counter("feeder_source_errors_total", labels,
                                  "Requests that gave no price.");
}

static int keep_reporting(struct feeder *f, uint64_t every_ms)
{
    int code;

    for (size_t i = 0; i < f->cli->arg_count; i++) {
        declare_metrics(f->cli, &f->sources[i]);
    }
    vt_catch_interrupts(0);
    code = vt_cli_service_open(f->cli, "feeder", &f->key.account, &f->service);
    while (code == 0 && !vt_interrupted && (code = report_and_show(f)) == 0) {
        vt_cli_service_end_round(f->service, f->troubles);
        /* From now on a failure is more likely an outage than a mistake. */
        f->keeps_going = 1;
        (void)fflush(stdout);
        if (!vt_interrupted) {
            vt_sleep_ms(every_ms);
        }
    }
    vt_cli_service_close(f->service);
    return code;
}

static int check_options(struct vt_cli *cli, int repeats)
{
    if (repeats && vt_cli_has_request_id(cli)) {
        return vt_cli_usage(
            cli, "--request-id names one report, so leave out --every");
    }
    if (!repeats &&
        (vt_cli_given(cli, "metrics") || vt_cli_flag(cli, "keep_going"))) {
        return vt_cli_usage(cli, "--metrics and --keep-going need --every");
    }
    return cli->arg_count > VT_REPORT_PRICES_MAX
               ? vt_cli_usage(cli, "a report has at most %u prices",
                              VT_REPORT_PRICES_MAX)
               : 0;
}

static int cmd_feed(struct vt_cli *cli)
{
    const uint64_t every_ms = vt_cli_u64(cli, "every") / 1000000;
    struct feeder f = {.cli = cli,
                       .keeps_going = vt_cli_flag(cli, "keep_going")};
    int code = check_options(cli, every_ms != 0);

    for (size_t i = 0; i < cli->arg_count && code == 0; i++) {
        code = read_source(cli, vt_cli_arg(cli, i), &f.sources[i]);
    }
    if (code == 0) {
        code =
            vt_feed_headers_read(cli, vt_cli_text(cli, "headers"), &f.headers);
    }
    if (code == 0) {
        code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &f.key);
    }
    if (code == 0) {
        code =
            every_ms != 0 ? keep_reporting(&f, every_ms) : report_and_show(&f);
    }
    vt_secret_free(f.headers.text);
    vt_cli_key_free(&f.key);
    return code;
}

const struct vt_cli_command vt_cli_rates_commands[] = {
    {.path = "rates list",
     .summary = "show the live rates and their feeders",
     .options = {CHAIN},
     .example = "vtchain rates list",
     .run = cmd_list,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "rates feeders",
     .summary = "approve the feeders and the limits on rates, as a governor",
     .details = "They apply once enough governors have sent the same.",
     .args = {ARG("ADDRESSES", "at most 16, separated by commas, or nobody")},
     .options = {DURATION("max_age", "5m", "1s..7d",
                          "how long a report counts"),
                 PERCENT("max_jump", "10",
                         "largest change of a rate that applies at once"),
                 DURATION("pause", "5m", "0s..7d",
                          "how long a rate is refused after a larger one"),
                 TX_OPTIONS},
     .example = "vtchain rates feeders " EXAMPLE_ADDRESS " --key alice",
     .run = cmd_feeders,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "rates feed",
     .summary = "report prices, as a feeder",
     .details =
         "A price is that of one whole unit, in the unit of account that "
         "the feeders agree on. A URL must answer with JSON, in which "
         "PATH names a number or a string, as in "
         "LTC=https://prices.example/ltc#data.rates[0].usd. A key with a dot "
         "goes in brackets: data[LTC.USD]. From rule version 3, ASSET may be a "
         "currency, as in currency:CNY=0.14.",
     .args = {ARGS("SOURCE", "ASSET=PRICE or ASSET=URL#PATH")},
     .options = {DURATION("every", "0s", "0s..1d",
                          "report again after this long, until interrupted"),
                 FLAG("keep_going",
                      "with --every, go on even if the first report fails"),
                 PATH("headers", "FILE", VT_COMPLETE_FILE,
                      "file with lines such as `https://prices.example "
                      "X-Api-Key: 1234`"),
                 METRICS, CHAIN, KEY, KEYS, PASSWORD_FILE, REQUEST_ID, TIMEOUT,
                 PLUGINS},
     .example = "vtchain rates feed BVC=0.5 BVG=0.2 --key alice",
     .run = cmd_feed,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
