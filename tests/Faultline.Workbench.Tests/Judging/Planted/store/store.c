// A replicated set of numbers, with planted failures. Build it with: gcc -static -O1 -o store store.c
//
//   store serve NAME FOLDER NODE...   runs the node NAME, which keeps its data in FOLDER
//   store health                      succeeds if the node on this host says that it is healthy
//
// POST /add/NUMBER appends to the node's log, and syncs it before the answer. GET /read lists what the node has.
// Every two seconds a node fetches the numbers of the others, so all of them end up with the same set.
// The variable FLAW chooses a bug, or a habit that is awkward but correct. cases.tsv lists them.
#define _GNU_SOURCE
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { PORT = 8080, METRICS_PORT = 9090, SETUP_PORT = 9191, CAPACITY = 10000, TEXT = CAPACITY * 21 + 256 };

static const char *name, *chosen;
static int starts, log_file, count, requests;
static long long numbers[CAPACITY];
static time_t started;
static _Atomic int refusing;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static int flaw(const char *which) { return strcmp(chosen, which) == 0; }
static int on(const char *node) { return strcmp(name, node) == 0; }
static int after_restart(const char *which) { return starts > 1 && flaw(which); }
static void say(const char *text) { dprintf(2, "%s\n", text); }
static void quit(int code, const char *why) { say(why); _exit(code); }
static void must(int worked, const char *what) { if (!worked) { perror(what); _exit(1); } }
static void hang(const char *why) { say(why); for (;;) pause(); }

static time_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec;
}

static void spawn(void *(*work)(void *), void *argument) {
    pthread_t thread;
    must(pthread_create(&thread, NULL, work, argument) == 0, "thread");
    pthread_detach(thread);
}

// ---- Data ----

// Adds one byte to a file at each start, and returns its length.
static int count_start(void) {
    int file = open("starts", O_WRONLY | O_CREAT | O_APPEND, 0644);
    must(file >= 0 && write(file, ".", 1) == 1 && fsync(file) == 0, "starts");
    int length = lseek(file, 0, SEEK_END);
    close(file);
    return length;
}

// Reads one complete line with a number, and moves on. A line that was cut off is not read.
static int next_number(char **text, long long *number) {
    char *end;
    *number = strtoll(*text, &end, 10);
    if (end == *text || *end != '\n') return 0;
    *text = end + 1;
    return 1;
}

static int has(long long number) {
    for (int i = 0; i < count; i++)
        if (numbers[i] == number) return 1;
    return 0;
}

static void append(long long number) {
    must(count < CAPACITY && dprintf(log_file, "%lld\n", number) > 0, "log");
    numbers[count++] = number;
}

static void sync_log(void) {
    // Bug: numbers are acknowledged while they are only in the page cache.
    if (!flaw("no-fsync")) must(fsync(log_file) == 0, "fsync");
}

static void load(void) {
    static char text[TEXT];
    // Bug: the log is emptied when it is opened.
    log_file = open("log", O_RDWR | O_CREAT | O_APPEND | (flaw("forgets") ? O_TRUNC : 0), 0644);
    int folder = open(".", O_RDONLY);
    must(log_file >= 0 && read(log_file, text, TEXT - 1) >= 0 && fsync(folder) == 0, "log");
    close(folder);
    char *end = text, *last = text;
    for (char *line = text; count < CAPACITY && next_number(&end, &numbers[count]); line = end, count++) last = line;
    // Bug: the last record is always taken for a torn one.
    if (flaw("drops-last") && count > 0) end = last, count--;
    must(ftruncate(log_file, end - text) == 0, "log");
    // Bug: the log is applied a second time.
    if (flaw("applies-twice"))
        for (int i = 0, loaded = count; i < loaded && count < CAPACITY; i++) numbers[count++] = numbers[i];
    // Bug: one node applies its first record again, and no other node shows it.
    if (flaw("one-duplicate") && on("n3") && count > 0) append(numbers[0]);
    // Bug: an internal marker turns up among the data.
    if (after_restart("invents") && !has(987654321)) append(987654321);
    sync_log();
    dprintf(2, "start %d, with %d numbers\n", starts, count);
}

// ---- Network ----

static void limit_waiting(int connection) {
    struct timeval limit = {.tv_sec = 1};
    setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    setsockopt(connection, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
}

static int listen_at(int port) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    int listener = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    must(bind(listener, (struct sockaddr *)&address, sizeof address) == 0 && listen(listener, 64) == 0, "listen");
    dprintf(2, "listening at %d\n", port);
    return listener;
}

// Returns the body of a successful answer, which lies in the buffer, or else NULL.
static char *fetch(const char *host, const char *path, char *buffer) {
    struct addrinfo wanted = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM}, *found;
    if (getaddrinfo(host, "8080", &wanted, &found) != 0) return NULL;
    int connection = socket(AF_INET, SOCK_STREAM, 0), length = 0, got;
    limit_waiting(connection);
    if (connect(connection, found->ai_addr, found->ai_addrlen) == 0) {
        dprintf(connection, "GET %s HTTP/1.0\r\n\r\n", path);
        while ((got = read(connection, buffer + length, TEXT - 1 - length)) > 0) length += got;
    }
    close(connection);
    freeaddrinfo(found);
    buffer[length] = 0;
    char *body = strstr(buffer, "\r\n\r\n");
    return body && strncmp(buffer, "HTTP/1.0 200", 12) == 0 ? body + 4 : NULL;
}

static void *follow(void *peer) {
    char *buffer = malloc(TEXT);
    // Correct: after a restart the numbers of the others arrive more than a minute late.
    if (after_restart("late-data")) sleep(70);
    for (;;) {
        sleep(2);
        char *body = fetch(peer, "/copy", buffer);
        // Bug: one replica gives up on a peer at the first error.
        if (!body && flaw("never-catches-up") && on("n3")) hang("giving up on a peer");
        if (!body) continue;
        pthread_mutex_lock(&lock);
        int before = count;
        for (long long number; next_number(&body, &number);)
            if (!has(number)) append(number);
        if (count > before) sync_log();
        pthread_mutex_unlock(&lock);
    }
    return NULL;
}

// ---- Requests: each function returns an HTTP status ----

static int list(char *body) {
    pthread_mutex_lock(&lock);
    for (int i = 0; i < count; i++) body += sprintf(body, "%lld\n", numbers[i]);
    pthread_mutex_unlock(&lock);
    return 200;
}

static int add(long long number) {
    // Bug: no node ever leaves the read-only mode of its recovery.
    if (after_restart("wedged-add")) return 503;
    // Bug: the same on a single node, while the others work.
    if (after_restart("one-read-only") && on("n2")) return 503;
    // Bug: the request waits for a writer that was not started again.
    if (after_restart("hanging-add")) hang("waiting for the writer");
    // Bug: the number is acknowledged, and thrown away.
    if (after_restart("discards")) return 200;
    pthread_mutex_lock(&lock);
    if (!has(number)) append(number);
    sync_log();
    int turn = ++requests;
    pthread_mutex_unlock(&lock);
    // Correct: an error promises nothing, so the number may be stored all the same.
    return flaw("unsure-answers") && turn % 3 == 0 ? 500 : 200;
}

static int route(const char *request, char *body) {
    long long number;
    // Bug: one node serves, but never calls itself healthy again.
    if (strncmp(request, "GET /health ", 12) == 0) return after_restart("unhealthy") && on("n2") ? 500 : 200;
    if (strncmp(request, "GET /metrics ", 13) == 0) return sprintf(body, "starts %d\n", starts), 200;
    if (strncmp(request, "GET /copy ", 10) == 0) return list(body);
    if (refusing) return 503;
    // Correct: a restarted node turns clients away for 15 seconds.
    if (after_restart("warms-up") && now() - started < 15) return 503;
    if (sscanf(request, "POST /add/%lld", &number) == 1) return add(number);
    // Bug: on one node reads fail for good after a restart, while adds work.
    if (strncmp(request, "GET /read ", 10) == 0) return after_restart("wedged-read") && on("n2") ? 500 : list(body);
    return 400;
}

static void *answer(void *argument) {
    int connection = (long)argument, length = 0, got;
    char request[2048] = "", *body = calloc(1, TEXT);
    limit_waiting(connection);
    while (!strstr(request, "\r\n\r\n") && (got = read(connection, request + length, 2047 - length)) > 0) length += got;
    if (strstr(request, "\r\n\r\n")) {
        int status = route(request, body);
        dprintf(connection, "HTTP/1.0 %d %s\r\nContent-Length: %zu\r\n\r\n%s",
                status, status == 200 ? "OK" : "Error", strlen(body), body);
    }
    close(connection);
    free(body);
    return NULL;
}

static void *accept_all(void *listener) {
    for (;;) {
        long connection = accept((long)listener, NULL, NULL);
        if (connection >= 0) spawn(answer, (void *)connection);
    }
    return NULL;
}

// ---- Start and stop ----

static void prepare(void) {
    // Bug: one node waits for ever for the lock of its dead predecessor.
    if (after_restart("stays-dead") && on("n2")) hang("waiting for the lock file");
    // Bug: one node believes that it is running already, and ends with success, so nothing restarts it.
    if (after_restart("exit-zero") && on("n2")) quit(0, "already running");
    // Bug: one node fails at every further start.
    if (after_restart("restart-loop") && on("n2")) quit(1, "the lock file exists");
    // Correct: after a crash two starts fail, and the restart policy brings the third, which works.
    if (flaw("cured-exits") && starts % 3 != 1) quit(1, "cleaned up, please start me again");
    // Correct: every start takes 40 seconds, which the health check allows.
    if (flaw("slow-start")) sleep(40);
    // Correct: a helper fails twice, and its parent tries again.
    for (int attempt = 1, status = 1; flaw("helper-retried") && status != 0; attempt++) {
        if (fork() == 0) quit(attempt < 3, attempt < 3 ? "error: the helper failed" : "the helper is done");
        wait(&status);
    }
    // Correct: the very first start uses a port for its set-up, and closes it before the node is ready.
    if (flaw("temporary-port") && starts == 1) {
        int listener = listen_at(SETUP_PORT);
        sleep(3);
        close(listener);
    }
}

// Returns in a child, which does the work. The parent keeps the ports open.
static void supervise(void) {
    for (int children = 0;; children++) {
        if (fork() == 0) {
            if (children == 0 && starts > 1 && on("n2")) quit(1, "error: the child failed");
            return;
        }
        wait(NULL);
        // Bug: the parent lives on without a child, so connections are made but never answered.
        if (flaw("child-dies")) hang("the child has ended");
        // Correct: the parent starts another child.
        sleep(1);
    }
}

static void wait_for_stop(const sigset_t *stop) {
    struct timespec second = {.tv_sec = 1};
    for (time_t last = now(); sigtimedwait(stop, NULL, &second) != SIGTERM; last = now()) {
        // Bug: a node that has been paused thinks that its lease is over, and never asks for a new one.
        if (flaw("fenced") && now() - last > 3) say("the lease is over"), refusing = 1;
        // Bug: one node comes up, serves for two seconds and fails, again and again.
        if (after_restart("serves-and-dies") && on("n2") && now() - started >= 2) quit(1, "compaction failed");
    }
    refusing = 1;
    say("stopping");
    // Correct: the stop takes most of the grace period.
    if (flaw("long-stop") && getenv("STOP_SECONDS")) sleep(atoi(getenv("STOP_SECONDS")));
    quit(0, "stopped");
}

int main(int argc, char **argv) {
    signal(SIGPIPE, SIG_IGN);
    if (argc == 2 && strcmp(argv[1], "health") == 0) return !fetch("127.0.0.1", "/health", malloc(TEXT));
    if (argc < 4 || strcmp(argv[1], "serve") != 0) quit(64, "usage: store serve NAME FOLDER NODE... | store health");
    name = argv[2];
    chosen = getenv("FLAW") ? getenv("FLAW") : "none";
    if (mkdir(argv[3], 0755) == 0) sync();
    must(chdir(argv[3]) == 0, argv[3]);
    starts = count_start();
    prepare();

    long listener = listen_at(PORT), metrics = -1;
    // Bug: the second port is opened only at the first start.
    if (!after_restart("second-port")) metrics = listen_at(METRICS_PORT);
    if (flaw("child-dies") || flaw("child-replaced")) supervise();
    load();
    started = now();

    sigset_t stop;
    sigemptyset(&stop);
    sigaddset(&stop, SIGTERM);
    pthread_sigmask(SIG_BLOCK, &stop, NULL);
    spawn(accept_all, (void *)listener);
    if (metrics >= 0) spawn(accept_all, (void *)metrics);
    for (int i = 4; i < argc; i++)
        if (!on(argv[i])) spawn(follow, argv[i]);
    wait_for_stop(&stop);
}
