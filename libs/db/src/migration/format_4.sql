-- Only new tables, so this file locks nothing that is in use.

-- Recent events that Usher's own consumers depend on. Each gets its number and nonce after its commit.
CREATE TABLE event_log (
    id uuid NOT NULL PRIMARY KEY,
    number bigint UNIQUE,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL
);
CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;

-- One row: the last event that was numbered, and the last that was pruned.
CREATE TABLE event_log_bounds (
    id integer NOT NULL PRIMARY KEY,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
);
INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);

-- Events that the broker has confirmed, until their consumer is done with them.
CREATE TABLE sent_events (
    id uuid NOT NULL PRIMARY KEY,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    overdue_at timestamptz NOT NULL
);
CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);

-- How far this service has read the logs of the others.
CREATE TABLE event_cursors (
    source text NOT NULL PRIMARY KEY,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);

-- Events that a cursor has passed before their consumer had handled them.
CREATE TABLE missed_events (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    source text NOT NULL,
    event bytea NOT NULL,
    created_at timestamptz NOT NULL,
    is_urgent boolean NOT NULL,
    available_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);
CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);

-- One row: the schedule of the comparison with another service's originals.
CREATE TABLE full_sync (
    id integer NOT NULL PRIMARY KEY,
    due_at timestamptz,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
);
INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);

-- At most one row: the broker that has last accepted a login.
CREATE TABLE known_broker (
    id integer NOT NULL PRIMARY KEY,
    fingerprint bytea NOT NULL
);
