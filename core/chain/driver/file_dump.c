/* SPDX-License-Identifier: Apache-2.0
 *
 * file_dump.c - see chain/file_dump.h. A folder's name is sorted with its slash
 * and a file's with its zero byte, which is the order of the keys.
 */
#include "chain/file_dump.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/dump.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PART_NUMBER_LEN 4U
#define PATTERN_MAX 64U

void vt_file_roots_add(struct vt_file_roots *roots,
                       const struct vt_file_root *root, const char *dir,
                       const char *below)
{
    size_t at = roots->count;

    if (dir == NULL || dir[0] == '\0' || at == VT_FILE_ROOTS_MAX) {
        return;
    }
    for (; at > 0 && strcmp(roots->at[at - 1].name, root->name) > 0; at--) {
        roots->at[at] = roots->at[at - 1];
    }
    roots->at[at] = *root;
    (void)snprintf(roots->at[at].dir, PATH_MAX, "%s%s", dir, below);
    roots->count++;
}

static int is_wanted(const struct vt_file_root *root, const char *name)
{
    char pattern[PATTERN_MAX];

    for (const char *rest = root->patterns; *rest != '\0';) {
        const size_t len = strcspn(rest, "|");

        (void)snprintf(pattern, sizeof pattern, "%.*s", (int)len, rest);
        if (fnmatch(pattern, name, 0) == 0) {
            return 1;
        }
        rest += len + (rest[len] == '|');
    }
    return 0;
}

int vt_file_key_parse(const struct vt_file_roots *roots, struct vt_view key,
                      struct vt_file_key *out)
{
    const char *text = (const char *)key.ptr;
    const char *name = text;
    uint32_t slashes = 0;

    *out = (struct vt_file_key){0};
    if (key.len <= PART_NUMBER_LEN ||
        strnlen(text, key.len) != key.len - PART_NUMBER_LEN - 1) {
        return 0;
    }
    for (size_t i = key.len - PART_NUMBER_LEN; i < key.len; i++) {
        out->part = out->part << 8U | key.ptr[i];
    }
    for (const char *slash; (slash = strchr(name, '/')) != NULL; slashes++) {
        name = slash + 1;
        out->path = slashes == 0 ? name : out->path;
        if (name[0] == '.' || name[0] == '/' || name[0] == '\0') {
            return 0;
        }
    }
    for (size_t i = 0; slashes > 0 && i < roots->count; i++) {
        const size_t len = strlen(roots->at[i].name);

        if (text + len + 1 == out->path &&
            memcmp(text, roots->at[i].name, len) == 0) {
            out->root = &roots->at[i];
            return slashes - 1 <= out->root->depth &&
                   is_wanted(out->root, name);
        }
    }
    return slashes > 0;
}

/* ---- listing a folder ---------------------------------------------------- */

static void forget(struct vt_file_listing *listing)
{
    listing->root = NULL;
    vt_buf_fini(&listing->names);
    vt_buf_fini(&listing->sorted);
}

void vt_file_walk_fini(struct vt_file_walk *walk)
{
    for (size_t i = 0; i <= VT_FILE_DEPTH_MAX; i++) {
        forget(&walk->levels[i]);
    }
}

struct pager {
    struct vt_file_walk *walk;
    const struct vt_file_root *root;
    struct vt_view after;
    struct vt_buf *page, part;
    struct vt_err *err;
    /* The keys of the current folder or file begin with this. */
    char key[VT_DUMP_KEY_MAX + 1];
};

static vt_status io_error(const struct pager *p, const char *path)
{
    return vt_err_set(p->err, VT_E_IO, "%s: %s", path, strerror(errno));
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void add_entry(const struct pager *p, uint32_t level, DIR *dir,
                      const struct dirent *entry)
{
    struct vt_buf *names = &p->walk->levels[level].names;
    int is_folder = entry->d_type == DT_DIR;
    int is_file = entry->d_type == DT_REG;
    struct stat info;

    if (!is_folder && !is_file &&
        fstatat(dirfd(dir), entry->d_name, &info, 0) == 0) {
        is_folder = S_ISDIR(info.st_mode);
        is_file = S_ISREG(info.st_mode);
    }
    if (entry->d_name[0] != '.' &&
        (is_folder ? level < p->root->depth
                   : is_file && is_wanted(p->root, entry->d_name))) {
        (void)vt_buf_put(names, entry->d_name, strlen(entry->d_name));
        (void)vt_buf_put(names, is_folder ? "/" : "", is_folder ? 2 : 1);
    }
}

static vt_status sort(struct vt_file_listing *listing)
{
    const char *name;

    for (size_t at = 0;
         listing->names.failed == VT_OK && at < listing->names.len;
         at += strlen(name) + 1) {
        name = (const char *)listing->names.data + at;
        (void)vt_buf_put(&listing->sorted, (const void *)&name, sizeof name);
    }
    if (listing->sorted.len > 0) {
        qsort(listing->sorted.data, listing->sorted.len / sizeof name,
              sizeof name, compare_names);
    }
    return listing->names.failed != VT_OK ? listing->names.failed
                                          : listing->sorted.failed;
}

static vt_status list(const struct pager *p, uint32_t level, const char *path)
{
    struct vt_file_listing *listing = &p->walk->levels[level];
    const struct dirent *entry;
    vt_status status;
    DIR *dir;

    forget(listing);
    vt_buf_init(&listing->names, VT_FILE_LISTING_MAX);
    vt_buf_init(&listing->sorted, VT_FILE_LISTING_MAX);
    dir = opendir(path);
    if (dir == NULL) {
        return errno == ENOENT || errno == ENOTDIR ? VT_OK : io_error(p, path);
    }
    for (errno = 0; (entry = readdir(dir)) != NULL; errno = 0) {
        add_entry(p, level, dir, entry);
    }
    status = errno == 0 ? VT_OK : io_error(p, path);
    (void)closedir(dir);
    if (status == VT_OK && sort(listing) != VT_OK) {
        return vt_err_set(p->err, VT_E_LIMIT, "%s has too many files", path);
    }
    return status;
}

/* ---- filling a page ------------------------------------------------------ */

static int is_full(const struct pager *p)
{
    return p->page->len >= VT_DUMP_PAGE;
}

/* Reads up to a part. Returns 0 with errno if it cannot. */
static int read_part(int fd, uint32_t number, struct vt_buf *out)
{
    const off_t start = (off_t)number * VT_FILE_PART;
    struct stat info;
    size_t len;
    size_t done = 0;
    ssize_t got = 1;

    vt_buf_clear(out);
    if (fstat(fd, &info) != 0) {
        return 0;
    }
    len = info.st_size <= start                 ? 0
          : info.st_size - start < VT_FILE_PART ? (size_t)(info.st_size - start)
                                                : VT_FILE_PART;
    if (len > 0 && vt_buf_grow(out, len) == NULL) {
        errno = ENOMEM;
        return 0;
    }
    while (done < len && got > 0) {
        got = pread(fd, out->data + done, len - done, start + (off_t)done);
        done += got > 0 ? (size_t)got : 0;
    }
    out->len = done;
    return got >= 0;
}

/* `len` counts the key up to and including its zero byte. */
static vt_status add_file(struct pager *p, const char *path, size_t len)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    struct vt_dump_record record = {
        .key = vt_view_of(p->key, len + PART_NUMBER_LEN)};
    vt_status status = VT_OK;

    if (fd < 0) {
        return errno == ENOENT ? VT_OK : io_error(p, path);
    }
    for (uint32_t part = 0; status == VT_OK && !is_full(p); part++) {
        for (size_t i = 0; i < PART_NUMBER_LEN; i++) {
            p->key[len + i] = (char)(part >> (8 * (PART_NUMBER_LEN - 1 - i)));
        }
        if (vt_view_cmp(record.key, p->after) <= 0) {
            if (lseek(fd, 0, SEEK_END) > (off_t)part * VT_FILE_PART) {
                continue;
            }
            break;
        }
        if (!read_part(fd, part, &p->part)) {
            status = io_error(p, path);
        } else if (part > 0 && p->part.len == 0) {
            break;
        } else {
            record.value = vt_buf_view(&p->part);
            status =
                vt_dump_put(p->page, &record) == VT_OK
                    ? VT_OK
                    : vt_err_set(p->err, VT_E_NOMEM, "no memory for %s", path);
        }
    }
    (void)close(fd);
    return status;
}

/* Extends the first `len` bytes of the key by a name. Returns the new length,
 * or 0 if the key would be too long. */
static size_t extend(struct pager *p, size_t len, const char *name)
{
    const size_t more = strlen(name);

    if (len + more + 1 + PART_NUMBER_LEN > VT_DUMP_KEY_MAX) {
        return 0;
    }
    memcpy(p->key + len, name, more + 1);
    return len + more + (name[more - 1] != '/');
}

/* Whether all keys that begin with these bytes come before the page. */
static int is_passed(const struct pager *p, size_t len)
{
    const size_t common = len < p->after.len ? len : p->after.len;

    return common > 0 && memcmp(p->key, p->after.ptr, common) < 0;
}

static size_t first_to_visit(struct pager *p, size_t len,
                             const char *const *names, size_t count)
{
    size_t low = 0;

    while (low < count) {
        const size_t mid = low + (count - low) / 2;

        if (is_passed(p, extend(p, len, names[mid]))) {
            low = mid + 1;
        } else {
            count = mid;
        }
    }
    return low;
}

/* NOLINTNEXTLINE(misc-no-recursion): VT_FILE_DEPTH_MAX bounds it. */
static vt_status add_folder(struct pager *p, uint32_t level, const char *path,
                            size_t len)
{
    struct vt_file_listing *listing = &p->walk->levels[level];
    const int is_listed =
        listing->root == p->root->name && strcmp(listing->dir, path) == 0;
    vt_status status = is_listed ? VT_OK : list(p, level, path);
    const char *const *names = (const void *)listing->sorted.data;
    const size_t count =
        status == VT_OK ? listing->sorted.len / sizeof *names : 0;
    char below[PATH_MAX];

    if (status == VT_OK) {
        listing->root = p->root->name;
        (void)snprintf(listing->dir, sizeof listing->dir, "%s", path);
    }
    for (size_t i = first_to_visit(p, len, names, count);
         i < count && status == VT_OK && !is_full(p); i++) {
        const size_t longer = extend(p, len, names[i]);

        if (snprintf(below, sizeof below, "%s/%.*s", path,
                     (int)strcspn(names[i], "/"),
                     names[i]) >= (int)sizeof below ||
            longer == 0) {
            return vt_err_set(p->err, VT_E_LIMIT,
                              "%s: the name is too long for a backup", below);
        }
        status = p->key[longer - 1] == '/'
                     ? add_folder(p, level + 1, below, longer)
                     : add_file(p, below, longer);
    }
    return status;
}

vt_status vt_file_page(struct vt_file_walk *walk,
                       const struct vt_file_roots *roots, struct vt_view after,
                       struct vt_buf *page, struct vt_err *err)
{
    struct pager p = {.walk = walk,
                      .after = after,
                      .page = page,
                      .part = VT_BUF_INIT(VT_FILE_PART),
                      .err = err};
    vt_status status = VT_OK;

    vt_buf_clear(page);
    for (size_t i = 0; i < roots->count && status == VT_OK && !is_full(&p);
         i++) {
        const size_t len =
            (size_t)snprintf(p.key, sizeof p.key, "%s/", roots->at[i].name);

        p.root = &roots->at[i];
        if (!is_passed(&p, len)) {
            status = add_folder(&p, 0, p.root->dir, len);
        }
    }
    vt_buf_fini(&p.part);
    return status;
}
