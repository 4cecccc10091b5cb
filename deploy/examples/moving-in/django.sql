-- Exports Django's users for `usher users import --format csv`:
--   psql --csv -f django.sql shop > users.csv
--   sqlite3 -csv -header db.sqlite3 < django.sql > users.csv
-- In SQLite before 3.44, write group_concat for string_agg.
--
-- If inactive users are sign-ups that nobody has confirmed, leave them out: a suspended account keeps its address
-- from everybody else.
--
-- Django does not record whether an address is verified. Add `true AS email_verified` only if your sign-up has
-- checked every one.
--
-- Django's Argon2 takes six of Usher's `hashing_permits`, so raise that setting for the first days.
--
-- With django-otp, add these columns, or its users arrive without their second factor. They take each person's newest
-- authenticator app. If you use other kinds of device, add their tables to mfa_enabled.
--   EXISTS (SELECT 1 FROM otp_totp_totpdevice d WHERE d.user_id = u.id AND d.confirmed) AS mfa_enabled,
--   (SELECT 'hex:' || d.key FROM otp_totp_totpdevice d WHERE d.user_id = u.id AND d.confirmed
--     AND d.digits = 6 AND d.step = 30 AND d.t0 = 0 ORDER BY d.id DESC LIMIT 1) AS totp_secret
SELECT u.id AS subject, u.email, u.first_name, u.last_name, u.password AS password_hash,
  NOT u.is_active AS suspended, u.date_joined AS created_at,
  CASE WHEN u.is_superuser THEN 'superuser;' ELSE '' END
    || CASE WHEN u.is_staff THEN 'staff' ELSE '' END AS roles,
  (SELECT string_agg(g.name, ';') FROM auth_user_groups m
    JOIN auth_group g ON g.id = m.group_id WHERE m.user_id = u.id) AS "groups"
FROM auth_user u ORDER BY u.id;
