"""jobs.py prepare|work PORT, or jobs.py load PORT RATE: a job queue in a table, with one worker."""
# mypy: no-warn-unused-ignores
import itertools
import os
import sys
import time
from typing import Any

import psycopg2  # type: ignore[import]

SCHEMA = """create sequence done;
    create table jobs (id bigserial primary key, priority int default 0, handler text, run_at timestamptz default now(),
                       locked_at timestamptz, locked_by text, failed_at timestamptz);
    create index on jobs (locked_at, locked_by, failed_at, run_at);"""
CLAIM = """update jobs set locked_at = now(), locked_by = 'worker' where id = (select id from jobs
    where (run_at <= now() and (locked_at is null or locked_at < now() - interval '4 hours') or locked_by = 'worker')
    and failed_at is null order by priority, run_at limit 1 for update) returning id"""
JOB_S = 0.01


def connect() -> Any:
    database = psycopg2.connect(host="127.0.0.1", port=sys.argv[2], user="app", dbname="postgres", connect_timeout=2)
    database.autocommit = True
    return database.cursor()


def work(cursor: Any) -> None:
    while True:
        cursor.execute(CLAIM)
        job = cursor.fetchone()
        time.sleep(JOB_S if job else 0.1)
        if job:
            cursor.execute("with gone as (delete from jobs where id = %s) select nextval('done')", job)


def add_jobs(cursor: Any, rate: float) -> None:
    begin, sent, done_before = time.monotonic(), 0, None
    for tick in itertools.count(1):
        if more := int(tick * rate / 10) - sent:
            cursor.execute("insert into jobs (handler) select repeat('x', 300) from generate_series(1, %s)", [more])
            sent += more
        time.sleep(max(0, begin + tick / 10 - time.monotonic()))
        if tick % 10 == 1:
            cursor.execute("select last_value, (select last_value from jobs_id_seq) - last_value from done")
            done, waiting = cursor.fetchone()
            if done_before is not None:
                print(f"jobs/s: {done - done_before} waiting: {max(0, waiting)}", flush=True)
            done_before = done


if sys.argv[1] == "prepare":
    connect().execute(SCHEMA + os.environ.get("MORE_SQL", ""))
elif sys.argv[1] == "load":
    add_jobs(connect(), float(sys.argv[3]))
while sys.argv[1] == "work":
    try:
        work(connect())
    except psycopg2.Error as error:
        print(error, flush=True)
        time.sleep(1)
