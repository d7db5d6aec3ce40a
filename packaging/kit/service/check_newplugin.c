/* SPDX-License-Identifier: Apache-2.0
 *
 * check_newplugin.c - two events become two lines, and are reported as safe.
 */
#include <vt/extension.h>
#include <vt/plugin.h>

#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define FILE_NAME "check_newplugin.lines"

extern const struct vt_plugin VT_PLUGIN_SYMBOL(newplugin);

/* ---- a host for the test ------------------------------------------------- */

static const void *no_service(const struct vt_host *host, const char *id,
                              uint32_t min_size)
{
    (void)host;
    (void)id;
    (void)min_size;
    return NULL;
}

static uint64_t number(const struct vt_cfg *cfg, uint32_t key)
{
    (void)cfg;
    (void)key;
    return 65536;
}

static struct vt_view text(const struct vt_cfg *cfg, uint32_t key)
{
    const struct vt_view name = {(const uint8_t *)FILE_NAME,
                                 sizeof FILE_NAME - 1};

    (void)cfg;
    (void)key;
    return name;
}

static uint64_t taken;

static void on_taken(const struct vt_sv_feed *feed, uint64_t up_to)
{
    (void)feed;
    __atomic_store_n(&taken, up_to, __ATOMIC_RELEASE);
}

/* ---- the test ------------------------------------------------------------ */

static int is_taken(uint64_t up_to)
{
    const struct timespec pause = {0, 10000000};

    for (int i = 0; i < 1000; i++) {
        if (__atomic_load_n(&taken, __ATOMIC_ACQUIRE) >= up_to) {
            return 1;
        }
        (void)nanosleep(&pause, NULL);
    }
    return 0;
}

int main(void)
{
    static const char want[] =
        "{\"chain\":\"main\",\"event\":\"final\",\"id\":\"1\",\"data\":{}}\n"
        "{\"chain\":\"main\",\"event\":\"final\",\"id\":\"2\",\"data\":{}}\n";
    const struct vt_iface *iface =
        VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(newplugin).ifaces, 0);
    const struct vt_service *table =
        ((const struct vt_extension *)iface->table)->base;
    const struct vt_host host = {sizeof host, 1,    0,         "test",
                                 "0",         NULL, no_service};
    const struct vt_cfg cfg = {sizeof cfg, 0, NULL, NULL, number, text};
    const struct vt_sv_feed feed = {.size = sizeof feed, .taken = on_taken};
    struct vt_sv_event event = {
        sizeof event, 0, 1, "main", "final", "1", {(const uint8_t *)"{}", 2}};
    struct vt_err err = {sizeof err, 0, ""};
    struct vt_sv *sv = NULL;
    char have[sizeof want + 1] = "";
    FILE *f;

    (void)unlink(FILE_NAME);
    if (table->create(&host, &cfg, &feed, &sv, &err) != VT_OK) {
        (void)printf("FAIL: create: %s\n", err.text);
        return 1;
    }
    (void)table->put(sv, &event);
    event.number = 2;
    event.id = "2";
    (void)table->put(sv, &event);
    if (!is_taken(2)) {
        (void)printf("FAIL: the events are not taken\n");
        return 1;
    }
    table->destroy(sv);
    f = fopen(FILE_NAME, "r");
    if (f == NULL || fread(have, 1, sizeof have - 1, f) != sizeof want - 1 ||
        strcmp(have, want) != 0) {
        (void)printf("FAIL: the file holds: %s\n", have);
        return 1;
    }
    (void)fclose(f);
    (void)unlink(FILE_NAME);
    return 0;
}
