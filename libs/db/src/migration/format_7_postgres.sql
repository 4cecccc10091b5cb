-- When a process of 0.7 last said that it runs, in Unix seconds. Its user need not be the one who migrates.
CREATE SEQUENCE heartbeat_0_7;
GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_7 TO PUBLIC;
