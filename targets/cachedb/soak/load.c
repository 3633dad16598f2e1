/* cachedb-load: users of a cache, who send all kinds of commands at one fixed rate, however long
 * answers take. Clients, keys, values and time-out are the defaults of cachedb-bench. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "clock.h"
#include "conn.h"

#define TICK        5 /* Milliseconds, as are the next three. */
#define TIMEOUT     1000
#define KEY_LIFE    2000
#define INTERVAL    1000
#define CLIENTS     20 /* With each server. */
#define KEYS        1000
#define VALUE_BYTES 100
#define FILL_A_TICK 20
#define SERVERS_MAX 8
#define RATE_MAX    1e7

#define KIND_REQUEST 0
#define KIND_FILL    1
#define KIND_MGET    2
#define KIND_MORE    3 /* The second line of its answer. */

/* Capitals are writes: Set, Expire, Delete, Increment. The others: get, mget, ttl, keys. */
static const char mix[] = "SggggEggmgSggggDggtgSggggIggmgSggggSggkg";

static struct {
    aeLoop *el;
    conn conns[SERVERS_MAX * CLIENTS]; /* Server by server, the primary first. */
    int servers;
    double rate;
    char value[VALUE_BYTES + 1];
    long long fill_sent, filled, begin, sent, served, failed, last_report;
} load;

/* A key that is not there is a miss, and no failure: keys expire and are evicted. */
static void replied(conn *c, int kind, const char *reply) {
    int good = reply && *reply != '-';
    if (kind == KIND_REQUEST || kind == KIND_MGET) ++*(good ? &load.served : &load.failed);
    if (kind == KIND_MGET && reply && !good) { /* A refusal has no second line. */
        c->first = (c->first + 1) % CONN_PENDING_MAX;
        c->count--;
    }
    if (kind == KIND_FILL && good) load.filled++;
    if (kind == KIND_FILL && !good) load.fill_sent--; /* No replica follows yet. */
}

static int sendMget(conn *c, long key) {
    if (c->count + 2 > CONN_PENDING_MAX) return -1;
    if (connSend(c, KIND_MGET, "MGET key:%ld key:%ld\n", key, (key + 1) % KEYS) == -1) return -1;
    return connSend(c, KIND_MORE, "%s", "");
}

static int sendRequest(long long turn) {
    conn *primary = &load.conns[random() % CLIENTS];
    conn *any = primary + turn % load.servers * CLIENTS;
    long key = random() % KEYS;
    switch (mix[turn % (long long)strlen(mix)]) {
    case 'S':
        return connSend(primary, KIND_REQUEST, "SET key:%ld %s\n", key, load.value);
    case 'E':
        return connSend(primary, KIND_REQUEST, "EXPIRE key:%ld %d\n", key, KEY_LIFE);
    case 'D':
        return connSend(primary, KIND_REQUEST, "DEL key:%ld\n", key);
    case 'I':
        return connSend(primary, KIND_REQUEST, "INCR counter\n");
    case 'm':
        return sendMget(any, key);
    case 't':
        return connSend(any, KIND_REQUEST, "TTL key:%ld\n", key);
    case 'k':
        return connSend(any, KIND_REQUEST, "KEYS key:%ld\n", key);
    default:
        return connSend(any, KIND_REQUEST, "GET key:%ld\n", key);
    }
}

static void fill(void) {
    for (int j = 0; j < FILL_A_TICK && load.fill_sent < KEYS; j++) {
        if (connSend(load.conns, KIND_FILL, "SET key:%lld %s\n", load.fill_sent, load.value) == -1)
            return;
        load.fill_sent++;
    }
}

static void report(long long now) {
    long long elapsed = now - load.last_report;
    if (elapsed < INTERVAL) return;
    printf("ops/s: %lld  errors/s: %lld\n", load.served * 1000 / elapsed,
           load.failed * 1000 / elapsed);
    fflush(stdout);
    load.last_report = now;
    load.served = load.failed = 0;
}

static long long tick(void) {
    long long now = mstime();
    for (int j = 0; j < load.servers * CLIENTS; j++)
        connCron(&load.conns[j], now);
    if (load.filled < KEYS) {
        fill();
        load.begin = load.last_report = now;
        return TICK;
    }
    long long due = (long long)((double)(now - load.begin) * load.rate / 1000);
    for (; load.sent < due; load.sent++)
        if (sendRequest(load.sent) == -1) load.failed++;
    report(now);
    return TICK;
}

static int parseArguments(int argc, char **argv) {
    char *end;
    load.servers = argc - 2;
    if (load.servers < 1 || load.servers > SERVERS_MAX) return -1;
    load.rate = strtod(argv[1], &end);
    if (*end || !(load.rate > 0 && load.rate <= RATE_MAX)) return -1;
    for (int j = 0; j < load.servers * CLIENTS; j++) {
        long port = strtol(argv[2 + j / CLIENTS], &end, 10);
        if (*end || port < 1 || port > 65535) return -1;
        load.conns[j].port = (int)port;
    }
    return 0;
}

int main(int argc, char **argv) {
    if (parseArguments(argc, argv) == -1) {
        fprintf(stderr,
                "usage: cachedb-load RATE PRIMARY-PORT [REPLICA-PORT]...\n"
                "RATE is requests per second, above 0 and up to %.0f; at most %d ports.\n",
                RATE_MAX, SERVERS_MAX);
        return 2;
    }
    signal(SIGPIPE, SIG_IGN);
    load.el = aeCreate(SERVERS_MAX * CLIENTS + 64);
    if (!load.el) {
        perror("cachedb-load: can't make an event loop");
        return 1;
    }
    memset(load.value, 'x', VALUE_BYTES);
    for (int j = 0; j < load.servers * CLIENTS; j++) {
        load.conns[j].el = load.el;
        load.conns[j].timeout = TIMEOUT;
        load.conns[j].replied = replied;
    }
    aeCreateTimeEvent(load.el, 1, tick);
    aeMain(load.el);
    return 0;
}
