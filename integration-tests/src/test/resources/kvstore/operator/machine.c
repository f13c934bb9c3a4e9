/*
 * The machine of a node, as the node sees it: with a disk that can be slow, failing, hung or full, and a monotonic clock that stands still
 * while the machine is suspended. Preloaded into the nodes of a test. KV_MACHINES names a directory, where each node shares a file with
 * the test: see struct machine, and Machines.java.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define FILES 32
#define RULES 4

/* What was written to a file of the Raft log since its last fsync. A power cut may take any page of it away. */
struct unsynced {
    volatile int64_t from, to;
    char path[496];
};

/* The constants of DiskRule.java, in the same order. */
enum call { READ, WRITE, FSYNC, MKDIR };
enum effect { COUNT, FAIL_ONCE, FAIL, HANG };

/* A fault of the reads that include one byte of an inode, or of the other calls whose path matches a pattern. Unused if its id is 0. */
struct rule {
    volatile int64_t id, call, effect, inode, offset, hits;
    char pattern[80];
};

struct machine {
    volatile int64_t suspended_seconds, fsync_millis, full, failing, unmapped;
    struct unsynced files[FILES];
    struct rule rules[RULES];
};

static struct machine *machine; /* NULL: this process is no node */
static char directory[PATH_MAX];

#define REAL(result, name, ...) \
    static result (*real)(__VA_ARGS__); \
    if (!real) real = dlsym(RTLD_NEXT, name)

__attribute__((constructor)) static void find_machine(void) {
    char words[1 << 14], path[PATH_MAX + 64];
    const char *machines = getenv("KV_MACHINES");
    int line = machines ? open("/proc/self/cmdline", O_RDONLY) : -1;
    ssize_t length = line < 0 ? 0 : read(line, words, sizeof words - 1);
    if (line >= 0) close(line);
    if (length <= 0) return;
    words[length] = 0;
    for (char *word = words; word < words + length; word += strlen(word) + 1) {
        if (strcmp(word, "--data") == 0) snprintf(directory, sizeof directory, "%s/", word + strlen(word) + 1);
    }
    char *slash = strrchr(directory, '/');
    if (!slash) return;
    *slash = 0;
    snprintf(path, sizeof path, "%s/%s", machines, strrchr(directory, '/') + 1);
    *slash = '/';
    int shared = open(path, O_RDWR);
    if (shared < 0) return;
    void *mapped = mmap(NULL, sizeof *machine, PROT_READ | PROT_WRITE, MAP_SHARED, shared, 0);
    close(shared);
    if (mapped != MAP_FAILED) machine = mapped;
}

/* Whether it is a file of the node, but not what the node has to say. */
static int on_disk(int file, char *path) {
    char link[64];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    ssize_t length = readlink(link, path, 495);
    if (length <= 0) return 0;
    path[length] = 0;
    return strncmp(path, directory, strlen(directory)) == 0 && !strstr(path, "log.txt");
}

static struct unsynced *find(const char *path, int add) {
    struct unsynced *unused = NULL;
    for (int i = 0; i < FILES; i++) {
        struct unsynced *file = &machine->files[i];
        if (strcmp(file->path, path) == 0) return file;
        if (file->from == file->to) unused = file;
    }
    if (!add || !unused) return NULL;
    strcpy(unused->path, path);
    return unused;
}

/* Counts a call that matches a rule, and returns whether the call fails. A hung call resumes when the rule is removed. */
static int apply(struct rule *rule, int64_t id) {
    int64_t earlier = __sync_fetch_and_add(&rule->hits, 1), effect = rule->effect;
    while (effect == HANG && rule->id == id) usleep(20000);
    return effect == FAIL || (effect == FAIL_ONCE && earlier == 0);
}

static int fails(enum call call, const char *path, int error) {
    for (struct rule *rule = machine->rules; rule < machine->rules + RULES; rule++) {
        int64_t id = rule->id;
        if (id && rule->call == call && fnmatch(rule->pattern, path, 0) == 0 && apply(rule, id)) {
            errno = error;
            return 1;
        }
    }
    return 0;
}

/* Matches the inode, because a bad sector also affects the hard links in checkpoints and new shards. */
static int read_fails(int file, off_t at, size_t length) {
    for (int i = 0; machine && i < RULES; i++) {
        struct rule *rule = &machine->rules[i];
        int64_t id = rule->id;
        struct stat status;
        char path[496];
        if (!id || rule->call != READ || fstat(file, &status) != 0 || (int64_t) status.st_ino != rule->inode) continue;
        int64_t from = at < 0 ? lseek(file, 0, SEEK_CUR) : at;
        if (from <= rule->offset && rule->offset < from + (int64_t) length && on_disk(file, path) && apply(rule, id)) {
            errno = EIO;
            return 1;
        }
    }
    return 0;
}

ssize_t read(int file, void *bytes, size_t length) {
    REAL(ssize_t, "read", int, void *, size_t);
    return read_fails(file, -1, length) ? -1 : real(file, bytes, length);
}

ssize_t pread64(int file, void *bytes, size_t length, off64_t at) {
    REAL(ssize_t, "pread64", int, void *, size_t, off64_t);
    return read_fails(file, at, length) ? -1 : real(file, bytes, length, at);
}

/* A store that cannot map a table reads it with pread, as it does for cold data and after a failed page fault. */
void *mmap64(void *address, size_t length, int protection, int flags, int file, off64_t at) {
    REAL(void *, "mmap64", void *, size_t, int, int, int, off64_t);
    char path[496];
    if (machine && machine->unmapped && file >= 0 && on_disk(file, path) && strstr(path, "/sstable_")) {
        errno = ENODEV;
        return MAP_FAILED;
    }
    return real(address, length, protection, flags, file, at);
}

int mkdir(const char *path, mode_t mode) {
    REAL(int, "mkdir", const char *, mode_t);
    return machine && fails(MKDIR, path, EACCES) ? -1 : real(path, mode);
}

/* Before a write: 0 if the disk is full. */
static int has_room(int file, off_t at, size_t length) {
    char path[496];
    if (!machine || !on_disk(file, path)) return 1;
    if (machine->full || fails(WRITE, path, ENOSPC)) {
        errno = ENOSPC;
        return 0;
    }
    struct unsynced *written = strstr(path, "log_inprogress") ? find(path, 1) : NULL;
    if (written) {
        int64_t from = at < 0 ? lseek(file, 0, SEEK_CUR) : at;
        int is_first = written->from == written->to;
        if (is_first || from < written->from) written->from = from;
        if (is_first || from + (int64_t) length > written->to) written->to = from + length;
    }
    return 1;
}

ssize_t write(int file, const void *bytes, size_t length) {
    REAL(ssize_t, "write", int, const void *, size_t);
    return has_room(file, -1, length) ? real(file, bytes, length) : -1;
}

ssize_t pwrite64(int file, const void *bytes, size_t length, off64_t at) {
    REAL(ssize_t, "pwrite64", int, const void *, size_t, off64_t);
    return has_room(file, at, length) ? real(file, bytes, length, at) : -1;
}

ssize_t writev(int file, const struct iovec *parts, int count) {
    REAL(ssize_t, "writev", int, const struct iovec *, int);
    size_t length = 0;
    for (int i = 0; i < count; i++) length += parts[i].iov_len;
    return has_room(file, -1, length) ? real(file, parts, count) : -1;
}

static int sync_file(int file, int (*real)(int)) {
    char path[496];
    if (!machine || !on_disk(file, path)) return real(file);
    struct unsynced *written = find(path, 0);
    int64_t to = written ? written->to : 0;
    if (machine->fsync_millis) {
        struct timespec pause = {machine->fsync_millis / 1000, machine->fsync_millis % 1000 * 1000000};
        nanosleep(&pause, NULL);
    }
    if (machine->failing || fails(FSYNC, path, EIO)) {
        errno = EIO;
        return -1;
    }
    int result = real(file);
    if (result == 0 && written) written->from = to;
    return result;
}

int fsync(int file) {
    REAL(int, "fsync", int);
    return sync_file(file, real);
}

int fdatasync(int file) {
    REAL(int, "fdatasync", int);
    return sync_file(file, real);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    REAL(int, "clock_gettime", clockid_t, struct timespec *);
    int result = real(clock, now);
    if (machine && clock == CLOCK_REALTIME) now->tv_sec += machine->suspended_seconds;
    return result;
}
