// sanitized CASE: makes one mistake that a sanitizer sees, or none, and then ends or waits as a server does.
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static const char *name;
static int count;
static volatile int large = INT_MAX;

static int is(const char *what) { return !strcmp(name, what); }

static void *add_one(void *kept) {
    if (!is("race")) pthread_mutex_lock(&lock);
    count++;
    if (!is("race")) pthread_mutex_unlock(&lock);
    sleep(1);
    return kept;
}

// Only the stack of this thread knows of its memory when the process ends.
static void *hold(void *unused) {
    void *volatile kept = malloc(24);
    pause();
    return kept ? unused : NULL;
}

static char *make_buffer(void) { return malloc(8); }

static void use_buffer(void) {
    for (int i = 0; i < 100; i++) {
        char *volatile buffer = make_buffer();
        if (!is("leak")) free(buffer);
        if (is("use-after-free")) count = buffer[0];
    }
}

int main(int words, char **word) {
    pthread_t adder, holder;
    name = word[1];
    pthread_create(&holder, NULL, hold, NULL);
    pthread_detach(holder);
    pthread_create(&adder, NULL, add_one, NULL);
    add_one(NULL);
    pthread_join(adder, NULL);
    use_buffer();
    if (is("overflow")) count = large + words;
    return words > 2 ? pause() : 0;
}
