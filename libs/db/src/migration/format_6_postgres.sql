-- When a process of 0.6 last said that it runs, in Unix seconds. Its user need not be the one who migrates.
CREATE SEQUENCE heartbeat_0_6;
GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_6 TO PUBLIC;
